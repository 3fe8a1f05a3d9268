package io.lockstep.cell.deploy.trading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.process.deployment.ConfigFiles;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Settles how much each strategy may use at an exchange, so that its sizes follow from the dry run and not from the account's balance. */
public final class LiveCapital {
    @FunctionalInterface
    public interface Question {
        String ask(String question, String byDefault) throws IOException;
    }

    /** An amount that the wallets of these markets must cover together. */
    private record Claim(String strategy, Set<Venue> markets, BigDecimal amount) {}

    private static final String UNCHANGED = ". The deployment is unchanged";

    private final Trading trading;
    private final Consumer<String> output;
    private final Map<String, BigDecimal> given = new HashMap<>();
    private final Map<String, String> changed = new HashMap<>();
    private final List<Claim> claims = new ArrayList<>();
    private boolean isAnyRaised;

    /** @param options each NAME=AMOUNT, or AMOUNT for the only strategy */
    public LiveCapital(Trading trading, List<String> options, Consumer<String> output) {
        this.trading = trading;
        this.output = output;
        final List<String> names = trading.strategies().stream()
                .filter(ListedStrategy::hasCapital)
                .map(ListedStrategy::name)
                .toList();
        for (final String option : options) {
            final int equals = option.indexOf('=');
            final String name =
                    equals < 0 && names.size() == 1 ? names.getFirst() : option.substring(0, Math.max(0, equals));
            if (!names.contains(name)) {
                throw new IllegalArgumentException(
                        names.isEmpty()
                                ? "--capital applies to bots and portfolio strategies: edit the stake or the parameters in trading.strategies"
                                : "--capital must be NAME=AMOUNT with one of " + names + ", but is \"" + option + '"');
            }
            given.put(name, amount("--capital", option.substring(equals + 1), 1));
        }
    }

    /**
     * Sets the parameter {@code capital} of each strategy on these accounts.
     *
     * @param wallets the available amount of the quote asset in each new account
     * @throws IOException if a wallet or a limit is too small
     */
    public void settle(Map<Venue, BigDecimal> wallets, Question question, DeploymentEdit edit) throws IOException {
        for (final ListedStrategy strategy : trading.strategies()) {
            final Set<Venue> markets = trading.exchange().isEmpty() ? Set.of() : markets(strategy);
            requireFunded(markets, wallets);
            if (strategy instanceof IncludedStrategy included) {
                claimStakes(included, wallets);
            } else if (!strategy.hasCapital()) {
                output.accept("capital     " + strategy.name() + " keeps the quantities of its parameters");
            } else if (!markets.isEmpty() && wallets.keySet().containsAll(markets)) {
                claimCapital(strategy, markets, sum(markets, wallets), question);
            } else if (given.containsKey(strategy.name())) {
                set(strategy, given.get(strategy.name()));
            } else if (strategy.countsAllCash()) {
                output.accept("warning: " + strategy.name()
                        + " sizes its orders on all the cash of its accounts: limit that with --capital");
            }
        }
        for (final Claim claim : claims) {
            requireCovered(claim.markets, wallets);
        }
        requireCovered(claims.stream().flatMap(each -> each.markets.stream()).collect(Collectors.toSet()), wallets);
        final BigDecimal total = total(claims);
        checkLimit("cell", "max-exposure", "all positions", total, isAnyRaised);
        limit("cell", "daily-loss")
                .filter(loss -> total.signum() > 0 && loss.compareTo(total) >= 0)
                .ifPresent(loss -> output.accept("warning: cell.daily-loss is " + text(loss) + ", so all " + text(total)
                        + " could be lost without a halt: lower it"));
        changed.forEach((path, value) -> edit.set(Trading.SECTION + "." + path, ConfigUtil.quoteString(value)));
    }

    /** An included file or a substitution can override the edit. */
    public void requireSetIn(Path draft) throws IOException {
        final Config settings = ConfigFiles.load(Trading.SECTION, draft, List.of());
        for (final Map.Entry<String, String> each : changed.entrySet()) {
            if (!settings.hasPath(each.getKey())
                    || !settings.getString(each.getKey()).equals(each.getValue())) {
                throw new IOException("another line overrides trading." + each.getKey() + ": set it to "
                        + each.getValue() + " yourself" + UNCHANGED);
            }
        }
    }

    private Set<Venue> markets(ListedStrategy strategy) {
        return strategy.tradedPairs(trading.quote()).stream()
                .map(Pair::venue)
                .filter(trading.tradedMarkets()::contains)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void requireFunded(Set<Venue> markets, Map<Venue, BigDecimal> wallets) throws IOException {
        for (final Venue market : markets) {
            if (wallets.containsKey(market) && wallets.get(market).signum() <= 0) {
                throw new IOException("the account at " + market + " has no available " + trading.quote()
                        + ": transfer some to it, for example from the funding wallet" + UNCHANGED);
            }
        }
    }

    private void claimCapital(ListedStrategy strategy, Set<Venue> markets, BigDecimal wallet, Question question)
            throws IOException {
        final BigDecimal rehearsed = strategy.countsAllCash() ? paperWallets(markets) : strategy.capital();
        // A strategy that used its whole wallet may use a smaller one, unless that is so small that a transfer is
        // probably missing.
        final BigDecimal proposed = strategy.countsAllCash() && wallet.compareTo(rehearsed.movePointLeft(1)) >= 0
                ? rehearsed.min(wallet)
                : rehearsed;
        final String facts = "rehearsed with " + text(rehearsed) + "; available: " + text(wallet);
        final BigDecimal capital = given.containsKey(strategy.name())
                ? given.get(strategy.name())
                : ask(question, "How much may " + strategy.name() + " use (" + facts + ")", proposed);
        output.accept("capital     " + text(capital) + " for " + strategy.name() + " (" + facts + ")");
        final boolean isRaised = capital.compareTo(rehearsed) > 0;
        if (capital.compareTo(rehearsed) != 0) {
            output.accept("warning: " + strategy.name() + " gets " + (isRaised ? "more" : "less")
                    + " than it was rehearsed with, and the limits stay as they are");
        }
        final BigDecimal entry = strategy instanceof ListedStrategy.Bot bot
                        && bot.code().freqtradeConfig().path("stake_amount").isNumber()
                ? bot.code().freqtradeConfig().path("stake_amount").decimalValue()
                : capital;
        if (entry.compareTo(capital) > 0) {
            throw new IOException(strategy.name() + " has a stake_amount of " + text(entry) + ", but only "
                    + text(capital) + ": lower the stake, or raise --capital" + UNCHANGED);
        }
        checkLimit(Trading.SECTION, "limits.max-order-notional", "an entry of " + strategy.name(), entry, isRaised);
        checkLimit(
                Trading.SECTION, "limits.max-position-notional", "a position of " + strategy.name(), entry, isRaised);
        isAnyRaised |= isRaised;
        claims.add(new Claim(strategy.name(), markets, capital));
        set(strategy, capital);
    }

    /** Repeats the question after a typing error, so that the keys need not be entered again. */
    private BigDecimal ask(Question question, String text, BigDecimal proposed) throws IOException {
        while (true) {
            final String answer = question.ask(text, plain(proposed));
            try {
                return amount("the capital", answer, 1);
            } catch (IllegalArgumentException e) {
                if (answer.equals(plain(proposed))) {
                    throw new IOException(e.getMessage() + ": give it with --capital" + UNCHANGED, e);
                }
                output.accept(String.valueOf(e.getMessage()));
            }
        }
    }

    private void set(ListedStrategy strategy, BigDecimal capital) {
        if (capital.compareTo(strategy.capital()) != 0) {
            changed.put("strategies." + strategy.name() + ".parameters.capital", plain(capital));
        }
    }

    /** With leverage, perpetuals can be worth more than their wallet. */
    private void claimStakes(IncludedStrategy strategy, Map<Venue, BigDecimal> wallets) throws IOException {
        final BigDecimal stake = strategy.stake();
        if (stake == null || strategy.derivedSizes().isEmpty()) {
            return;
        }
        checkLimit(Trading.SECTION, "limits.max-position-notional", "a position of " + strategy.name(), stake, false);
        strategy.pairs(trading.quote()).stream()
                .filter(pair -> wallets.containsKey(pair.venue()))
                .collect(Collectors.groupingBy(Pair::venue, TreeMap::new, Collectors.toList()))
                .forEach((market, pairs) -> {
                    final BigDecimal needed = stake.multiply(BigDecimal.valueOf(pairs.size()));
                    final BigDecimal wallet = sum(Set.of(market), wallets);
                    if (pairs.getFirst().isPerpetual() && needed.compareTo(wallet) > 0) {
                        output.accept("warning: " + strategy.name() + " needs leverage for " + text(needed) + " at "
                                + market + ", which has " + text(wallet));
                    } else {
                        claims.add(new Claim(strategy.name(), Set.of(market), needed));
                    }
                });
    }

    private void requireCovered(Set<Venue> markets, Map<Venue, BigDecimal> wallets) throws IOException {
        final List<Claim> within = claims.stream()
                .filter(each -> markets.containsAll(each.markets))
                .toList();
        if (total(within).compareTo(sum(markets, wallets)) > 0) {
            throw new IOException(
                    within.stream().map(Claim::strategy).distinct().collect(Collectors.joining(" and ")) + " would use "
                            + text(total(within)) + ", but only " + text(sum(markets, wallets)) + " is available at "
                            + markets + ": transfer more, or lower --capital or the stake" + UNCHANGED);
        }
    }

    /** A limit below a rehearsed size may be deliberate, because a strategy need not put all its capital into one entry. */
    private void checkLimit(String section, String path, String subject, BigDecimal value, boolean isRaised)
            throws IOException {
        final BigDecimal limit = limit(section, path).orElse(value);
        if (value.compareTo(limit) > 0) {
            final String problem = subject + " can be worth " + text(value) + ", but " + section + "." + path
                    + " rejects more than " + text(limit) + ": raise that limit, or use less";
            if (isRaised) {
                throw new IOException(problem + UNCHANGED);
            }
            output.accept("warning: " + problem);
        }
    }

    private Optional<BigDecimal> limit(String section, String path) {
        final String text = ConfigFiles.load(section, trading.deployment().file(), List.of())
                .getString(path)
                .strip();
        return text.isEmpty() || trading.exchange().isEmpty()
                ? Optional.empty()
                : Optional.of(amount(section + "." + path, text, 0));
    }

    private BigDecimal paperWallets(Set<Venue> markets) {
        final Config venue =
                ConfigFiles.loadPartly("venue", trading.deployment().file());
        final String path = ConfigUtil.joinPath("balances", trading.quote());
        return markets.stream()
                .map(market -> "exchanges." + VenueRegistry.exchange(market).name() + "." + path)
                .map(own -> venue.hasPath(own) ? own : path)
                .filter(venue::hasPath)
                .map(each -> amount("venue." + each, venue.getString(each), 0))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static BigDecimal sum(Set<Venue> markets, Map<Venue, BigDecimal> wallets) {
        return markets.stream()
                .map(each -> wallets.getOrDefault(each, BigDecimal.ZERO))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static BigDecimal total(List<Claim> claims) {
        return claims.stream().map(Claim::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private BigDecimal amount(String name, String text, long minUnits) {
        final Unit money = Unit.money(trading.quote());
        return new BigDecimal(money.number(money.parse(name, text, minUnits, Long.MAX_VALUE)));
    }

    private String text(BigDecimal amount) {
        return plain(amount) + " " + trading.quote();
    }

    private static String plain(BigDecimal amount) {
        return amount.stripTrailingZeros().toPlainString();
    }
}
