package io.lockstep.codecs;

import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueMarket.Kind;
import io.lockstep.codecs.venue.VenueRegistry;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The names that people read: a market by its pair and exchange, an account by its exchange, and a limit as {@code lockstep.conf}
 * spells it. Logs, JSON and metrics keep the engine's identifiers, so a text is converted where it is displayed.
 *
 * @param byIdentifier such as {@code BTCUSDT.spot#0}, {@code BTCUSDT.spot}, {@code shard 0} and {@code account 0}
 */
public record DisplayNames(Map<String, String> byIdentifier) {
    /** For a cell whose markets are not known. */
    public static final DisplayNames NONE = new DisplayNames(Map.of());

    private static final String ACCOUNT_OPTION = "--account ";
    private static final Pattern SCOPE_OPTION = Pattern.compile("--(?:account \\d+|shard \\S+#\\d+)");

    /** The first group is a command or an option, in which only names that can be typed replace identifiers. */
    private static final Pattern IDENTIFIER =
            Pattern.compile("(\\blockstep(?: [^\\s,;:]*[^\\s,;:.])++|--[a-z-]+[ =]\\S+)"
                    + "|(?<![\\p{L}\\p{N}_:/\"'.-])(?:(?:[Tt]he )?[Aa]ccount \\d+|(?:[Ss]hard|owner) \\d+|[\\p{L}\\p{N}_-]++(?:\\.[a-z]+){1,2}(?:#\\d+)?"
                    + "|[A-Z]+(?:_[A-Z]+)+)\\b");

    /**
     * One shard.
     *
     * @param name see {@link ShardName}
     * @param exchange its title
     * @param pair such as BTC/USDT, or the symbol of a dated contract
     */
    public record Market(int shardId, String name, String exchange, Kind kind, String pair) {
        /** For a shard that the log does not have yet. Its assets are inferred from the symbol. */
        public static Market of(int shardId, String name) {
            final InstrumentName instrument = ShardName.instrument(name);
            return of(shardId, name, instrument.baseAsset(), instrument.quoteAsset());
        }

        public static Market of(int shardId, String name, String baseAsset, String quoteAsset) {
            final InstrumentName instrument = ShardName.instrument(name);
            final var exchange = VenueRegistry.find(instrument.exchange());
            final Kind kind = instrument.market() == null ? Kind.SPOT : instrument.market();
            return new Market(
                    shardId,
                    name,
                    exchange == null ? "an unknown exchange" : exchange.title(),
                    kind,
                    kind == Kind.FUTURES || quoteAsset.isEmpty()
                            ? instrument.spelling()
                            : baseAsset + "/" + quoteAsset);
        }

        /** Whether a value of {@code --account} can mean this market's account. */
        public boolean isInAccount(String typedName) {
            return typedName.equalsIgnoreCase(exchange) || typedName.equalsIgnoreCase(typed(accountTitle()));
        }

        private String account() {
            return name.substring(name.lastIndexOf('#') + 1);
        }

        private String side() {
            return name.contains(".long#") ? "long" : name.contains(".short#") ? "short" : "";
        }

        private String instrument() {
            return name.substring(0, name.lastIndexOf(side().isEmpty() ? '#' : '.'));
        }

        private String instrumentTitle() {
            return pair + (kind == Kind.PERPETUAL ? " perpetual" : "") + " at " + exchange;
        }

        private String title() {
            return instrumentTitle() + (side().isEmpty() ? "" : " (" + side() + " side)");
        }

        private String accountTitle() {
            return exchange + (kind == Kind.SPOT ? " spot" : " futures");
        }
    }

    /** An account's number appears only where two markets or two accounts would share a name. */
    public static DisplayNames of(Collection<Market> markets) {
        final Map<String, Long> titles =
                markets.stream().collect(Collectors.groupingBy(Market::title, Collectors.counting()));
        final Map<String, String> names = new HashMap<>();
        final Map<String, Market> accounts = new HashMap<>();
        for (final Market market : markets) {
            final boolean isShared = titles.getOrDefault(market.title(), 0L) > 1;
            final String title = market.title() + (isShared ? " (account " + market.account() + ")" : "");
            names.put(market.name, title);
            names.put("shard " + market.shardId, title);
            names.put(market.instrument(), market.instrumentTitle());
            names.put("--shard " + market.name, "--shard " + ShardName.typed(market.name, isShared));
            accounts.putIfAbsent(market.account(), market);
        }
        accounts.values().forEach(market -> addAccount(names, market, accounts.values()));
        return new DisplayNames(names);
    }

    private static void addAccount(Map<String, String> names, Market market, Collection<Market> accounts) {
        final List<Market> atExchange = accounts.stream()
                .filter(each -> each.exchange.equals(market.exchange))
                .toList();
        final boolean isShared = atExchange.stream()
                        .filter(each -> each.accountTitle().equals(market.accountTitle()))
                        .count()
                > 1;
        final String title = atExchange.size() == 1 ? market.exchange : market.accountTitle();
        names.put("account " + market.account(), title + " account" + (isShared ? " " + market.account() : ""));
        if (!isShared && isAccountName(typed(title))) {
            names.put(ACCOUNT_OPTION + market.account(), ACCOUNT_OPTION + typed(title));
        }
    }

    private static String typed(String accountTitle) {
        return accountTitle.toLowerCase(Locale.ROOT).replace(' ', '-');
    }

    /** Whether a value of {@code --account} is an exchange, with or without {@code -spot} or {@code -futures}. */
    public static boolean isAccountName(String text) {
        final String exchange = text.replaceFirst("(?i)-(spot|futures)$", "");
        return VenueRegistry.EXCHANGES.stream().anyMatch(each -> each.title().equalsIgnoreCase(exchange));
    }

    /** The value of {@code --account} that selects an account. */
    public String typedAccount(int accountId) {
        return market(ACCOUNT_OPTION + accountId).substring(ACCOUNT_OPTION.length());
    }

    /** Adds the owners, whom log entries name by their numbers. */
    public DisplayNames withOwners(Map<Integer, String> owners) {
        final Map<String, String> names = new HashMap<>(byIdentifier);
        owners.forEach((id, name) -> names.put("owner " + id, "owner " + name));
        return new DisplayNames(names);
    }

    /** The name of a shard or an instrument. An unknown identifier stays as it is. */
    public String market(String identifier) {
        return byIdentifier.getOrDefault(identifier, identifier);
    }

    public String account(int accountId) {
        return market("account " + accountId);
    }

    /** Replaces the identifiers in a message. */
    public String in(String text) {
        return text.indexOf('\n') < 0
                ? inLine(text)
                : Pattern.compile(".+")
                        .matcher(text)
                        .replaceAll(line -> Matcher.quoteReplacement(inLine(line.group())));
    }

    private String inLine(String line) {
        final boolean isOfMarket = line.contains("#");
        return IDENTIFIER
                .matcher(line)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null ? name(found.group(), isOfMarket) : inCommand(found.group())));
    }

    private String inCommand(String command) {
        return SCOPE_OPTION.matcher(command).replaceAll(option -> Matcher.quoteReplacement(market(option.group())));
    }

    private String name(String identifier, boolean isOfMarket) {
        if (!identifier.contains(" ")) {
            return byIdentifier.getOrDefault(identifier, LimitNames.of(identifier, isOfMarket));
        }
        final String key = identifier.toLowerCase(Locale.ROOT).replace("the ", "");
        final String name = byIdentifier.get(key);
        if (name == null || !key.startsWith("account ")) {
            return name == null ? identifier : name;
        }
        return (Character.isUpperCase(identifier.charAt(0)) ? "The " : "the ") + name;
    }
}
