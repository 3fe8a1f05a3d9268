package io.lockstep.cell.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.typesafe.config.ConfigFactory;
import io.lockstep.cell.deploy.trading.IncludedKind;
import io.lockstep.cell.deploy.trading.IncludedStrategy;
import io.lockstep.cell.deploy.trading.ListedStrategy;
import io.lockstep.cell.deploy.trading.Pair;
import io.lockstep.codecs.venue.ExchangeNames;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.process.deployment.ExchangeList;
import io.lockstep.python.FreqtradeConfig;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code init} that describe a strategy. What they leave open comes from the strategy, or from the person at the terminal. */
final class StrategyOptions {
    @Option(
            names = "--bot",
            paramLabel = "PATH",
            description = "A Python bot or Freqtrade strategy: FILE.py, FILE.py:CLASS, or a folder with bot.py.")
    private @Nullable Path bot;

    @Option(names = FreqtradeConfig.OPTION, paramLabel = "FILE", description = FreqtradeConfig.HELP)
    private @Nullable Path freqtradeConfig;

    @Option(
            names = "--strategy",
            paramLabel = "FILE.jar|NAME",
            description = "A Java strategy, or an included one: perp-perp, spot-perp, market-maker or momentum.")
    private @Nullable Path jar;

    @Option(names = "--kind", paramLabel = "NAME", description = "One of the jar's several strategies.")
    private @Nullable String kind;

    @Option(
            names = "--pairs",
            paramLabel = "PAIR[,PAIR]",
            description =
                    "The strategy's pairs: BTC/USDT for spot, BTC/USDT:USDT for the perpetual, okx:BTC/USDT at one of several exchanges.")
    private @Nullable String pairs;

    @Option(
            names = "--pair-list",
            paramLabel = "RULE",
            description = "Instead of --pairs, a rule that selects them: \"spot USDT; top 40 by volume\".")
    private @Nullable String pairList;

    @Option(names = "--param", paramLabel = "NAME=VALUE", description = "A parameter of the strategy; may be repeated.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--exchange",
            paramLabel = "NAME[,NAME]",
            completionCandidates = ExchangeNames.class,
            description =
                    "${COMPLETION-CANDIDATES} (default: those that the pairs or the Freqtrade configuration name, or the first).")
    private @Nullable String exchange;

    @Option(
            names = "--synthetic",
            description = "Run the dry run on generated prices instead of the exchange's, without a network.")
    private boolean isSynthetic;

    @Option(
            names = "--wallet",
            paramLabel = "AMOUNT",
            description =
                    "Each account's paper wallet in the quote asset, from which the limits follow (default: dry_run_wallet, or 1000; 10000 for an included strategy).")
    private @Nullable String wallet;

    @Option(
            names = "--max-leverage",
            paramLabel = "N",
            description = "The strategy's highest leverage, which multiplies the limits (default: 1).")
    private @Nullable String maxLeverage;

    StrategyTemplate resolve(Path file, Prompt prompt) throws IOException {
        final Map<String, Object> entry = entry(file, prompt);
        final ListedStrategy strategy = ListedStrategy.read(
                entry.containsKey("bot") || entry.containsKey("jar")
                        ? "your-strategy"
                        : "s", // leaves room for any pair
                ConfigFactory.parseMap(entry),
                file,
                freqtradeConfig == null ? List.of() : List.of(freqtradeConfig));
        final JsonNode config = strategy instanceof ListedStrategy.Bot python
                ? python.code().freqtradeConfig()
                : MissingNode.getInstance();
        if (declares(strategy, "limit_orders") && !config.has("limit_orders")) {
            parameters.putIfAbsent("limit_orders", "true");
        }
        final String first = strategy.requireSymbols().getFirst();
        final String quote =
                config.has("stake_currency") ? config.path("stake_currency").asText() : Pair.quoteOf(first);
        final ExchangeList exchanges = exchanges(strategy, quote, config, prompt);
        final List<Pair> traded = strategy.at(exchanges.names()).tradedPairs(quote);
        final JsonNode balance =
                config.has("dry_run_wallet") ? config.path("dry_run_wallet") : config.path("available_capital");
        final BigDecimal amount = positive(
                "the wallet",
                choose(
                        wallet,
                        balance.isObject() ? balance.path(quote) : balance,
                        prompt,
                        "Paper wallet in " + quote,
                        strategy instanceof IncludedStrategy ? "10000" : "1000"));
        final String leverage = maxLeverage != null
                ? maxLeverage
                : traded.stream().anyMatch(Pair::isPerpetual) && !(strategy instanceof IncludedStrategy)
                        ? prompt.orDefault("The strategy's highest leverage", "1")
                        : "1";
        final BigDecimal stake = stake(strategy, config, traded, amount);
        if (strategy instanceof IncludedStrategy included) {
            entry.put("exchange", String.join(",", exchanges.names()));
            entry.put("stake", StrategyTemplate.plain(stake));
            included.kind()
                    .initialParameters(!traded.stream().allMatch(Pair::isPerpetual))
                    .forEach(this::addDefault);
        }
        return new StrategyTemplate(
                nameOf(strategy.at(exchanges.names()), quote),
                entry,
                exchanges.toString(),
                isSynthetic,
                traded,
                amount,
                stake,
                positive("the leverage", leverage),
                config.path("fee").isNumber() ? config.path("fee").decimalValue() : null);
    }

    private void addDefault(String name, String value) {
        if (parameters.keySet().stream().noneMatch(name::equalsIgnoreCase)) {
            parameters.put(name, value);
        }
    }

    private ExchangeList exchanges(ListedStrategy strategy, String quote, JsonNode config, Prompt prompt)
            throws IOException {
        final List<String> named = strategy.symbols().stream()
                .map(each -> Pair.parse(each, quote).exchange())
                .distinct()
                .toList();
        if (exchange == null && !named.contains("")) {
            return new ExchangeList(named);
        }
        final String chosen = choose(
                exchange,
                config.path("exchange").path("name"),
                prompt,
                "Exchange " + VenueRegistry.names(),
                VenueRegistry.DEFAULT.name());
        if (chosen.isBlank()) {
            throw new IllegalArgumentException(
                    "the exchange must be one of " + VenueRegistry.names() + ", but is empty");
        }
        return ExchangeList.parse(chosen.toLowerCase(Locale.ROOT));
    }

    /** An included strategy divides half of a wallet among its pairs. The other half covers the losses of one leg. */
    private static BigDecimal stake(ListedStrategy strategy, JsonNode config, List<Pair> pairs, BigDecimal wallet) {
        if (strategy instanceof IncludedStrategy) {
            final long perAccount = Collections.max(pairs.stream()
                    .collect(Collectors.groupingBy(Pair::venue, Collectors.counting()))
                    .values());
            return wallet.divide(BigDecimal.valueOf(2 * perAccount), new MathContext(3, RoundingMode.DOWN));
        }
        return config.path("stake_amount").isNumber() && !declares(strategy, "position_adjustment_enable")
                ? positive("stake_amount", config.path("stake_amount").asText()).min(wallet)
                : wallet;
    }

    private static boolean declares(ListedStrategy strategy, String freqtradeParameter) {
        return strategy instanceof ListedStrategy.Bot python
                && python.code().spec().freqtrade().isPresent()
                && python.code().spec().params().stream()
                        .anyMatch(each -> each.name().equals(freqtradeParameter));
    }

    private Map<String, Object> entry(Path file, Prompt prompt) throws IOException {
        final Map<String, Object> entry = new LinkedHashMap<>();
        if (bot != null && jar == null && pairs == null && pairList == null && kind == null) {
            entry.put("bot", relative(bot, file));
            if (freqtradeConfig != null) {
                entry.put("freqtrade-config", relative(freqtradeConfig, file));
            }
        } else if (jar != null && bot == null && freqtradeConfig == null) {
            if (Files.isRegularFile(jar) || jar.toString().endsWith(".jar")) {
                entry.put("jar", relative(jar, file));
            } else if (IncludedKind.find(jar.toString()).isEmpty()) {
                throw new IllegalArgumentException(
                        "--strategy must be a jar or one of " + IncludedKind.labels() + ", but is \"" + jar + '"');
            } else if (kind != null || pairList != null) {
                throw new IllegalArgumentException("--kind and --pair-list need a jar: give " + jar + " only --pairs");
            } else {
                entry.put("kind", jar.toString());
            }
            if (pairList != null) {
                entry.put("pair-list", pairList);
            }
            if (pairList == null || pairs != null) {
                final String names = pairs != null ? pairs : prompt.orDefault("Pairs, such as BTC/USDT, ETH/USDT", "");
                if (names.isBlank()) {
                    throw new IllegalArgumentException("--strategy needs --pairs, such as BTC/USDT,ETH/USDT");
                }
                entry.put("pairs", List.of(names.strip().split("[,\\s]+")));
            }
            if (kind != null) {
                entry.put("kind", kind);
            }
        } else {
            throw new IllegalArgumentException(
                    "give either --bot, optionally with --freqtrade-config, or --strategy with --pairs. A bot names its own pairs");
        }
        entry.put("parameters", parameters);
        return entry;
    }

    /** Within the deployment's directory a path is relative, so that the directory can move. */
    private static String relative(Path path, Path file) {
        final Path directory = file.toAbsolutePath().resolveSibling(".").normalize();
        final Path absolute = path.toAbsolutePath().normalize();
        if (directory.startsWith(absolute)) {
            throw new IllegalArgumentException("the bot's folder " + absolute
                    + " would contain the cell's secrets: name another directory, as in init ../cell");
        }
        return (absolute.startsWith(directory) ? directory.relativize(absolute) : absolute).toString();
    }

    private static String nameOf(ListedStrategy strategy, String quote) {
        final String name = switch (strategy) {
            case ListedStrategy.Bot python -> python.code().spec().name();
            case ListedStrategy.Jar java -> java.kind().name();
            case IncludedStrategy included -> included.kind().label().replace("market-", "");
        };
        final int maxLength = strategy instanceof IncludedStrategy included
                ? included.maxNameLength(quote)
                : ListedStrategy.MAX_NAME_LENGTH;
        return name.substring(0, Math.min(name.length(), maxLength));
    }

    private static String choose(
            @Nullable String option, JsonNode configured, Prompt prompt, String question, String byDefault)
            throws IOException {
        return option != null
                ? option
                : configured.asText("").isEmpty() ? prompt.orDefault(question, byDefault) : configured.asText();
    }

    private static BigDecimal positive(String subject, String text) {
        if (!text.matches("[0-9]{1,9}(\\.[0-9]+)?(E-?[0-8])?") || new BigDecimal(text).signum() == 0) {
            throw new IllegalArgumentException(
                    subject + " must be a positive number below a billion, but is \"" + text + '"');
        }
        return new BigDecimal(text);
    }
}
