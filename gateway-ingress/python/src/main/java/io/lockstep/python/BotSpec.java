package io.lockstep.python;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a bot's class declares.
 *
 * @param name {@code mean-reversion} for the class {@code MeanReversion}
 * @param symbols empty if the bot trades all instruments
 * @param symbolsLocation the file and line that declare the symbols
 * @param capital the default of a backtest's {@code --capital}, or empty
 * @param fees likewise for {@code --fees}
 * @param timeframes the longest first
 * @param callbacks the events that the bot receives
 * @param protocol the version that its Python package uses
 * @param hasColumns whether a backtest must send all bars first
 * @param pairList the rule that selects its pairs; empty if they are fixed
 * @param depth the price levels that it reads on each side of an order book
 */
public record BotSpec(
        String name,
        List<String> symbols,
        String symbolsLocation,
        String capital,
        String fees,
        List<Timeframe> timeframes,
        List<Param> params,
        Set<Callback> callbacks,
        int protocol,
        boolean hasColumns,
        Freqtrade freqtrade,
        String pairList,
        int depth) {
    private static final long HAS_COLUMNS = 1L << 32;
    private static final long IS_FREQTRADE = 1L << 33;
    private static final long IS_DRY_RUN = 1L << 34;
    private static final long HAS_PAIR_LIST = 1L << 39;
    private static final long HAS_DEPTH = 1L << 40;
    private static final int MAX_DEPTH = 1_000;
    private static final int MAX_NAME_LENGTH = 32;
    private static final int MAX_BARS = 100_000;
    private static final int MAX_CHOICES = 100_000;
    private static final int MAX_PARAMS = 1_000;
    private static final Pattern NEW_WORD = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

    /** The settings of a Freqtrade strategy that its host needs. One that is not configured is empty. */
    public record Freqtrade(
            boolean isPresent, String exchange, String tradingMode, String marginMode, boolean isDryRun) {
        public static final Freqtrade NONE = new Freqtrade(false, "", "", "", false);
    }

    /** The ordinal is the bit in the protocol. */
    public enum Callback {
        QUOTE,
        TRADE,
        BAR,
        ORDER,
        FILL,
        REJECTED,
        TIMER
    }

    /** @param keep the number of closed bars that the bot can read */
    public record Timeframe(long lengthNs, int warmup, int keep) {}

    /** A parameter. A decimal one is counted in 10^-8, and a boolean is a whole number from 0 to 1. A text is its index among the choices. */
    public record Param(String name, boolean isDecimal, long initial, long min, long max, List<String> choices) {
        public String engineName() {
            return isDecimal ? name + Unit.DECIMAL_SUFFIX : name;
        }

        /** @throws IllegalArgumentException with the value and the rule that it breaks */
        public long parse(String text) {
            return Unit.of(engineName()).parse(name, asNumber(text), min, max);
        }

        /** The inverse of {@link #parse}. */
        public String text(long value) {
            if (value >= 0 && value < choices.size()) {
                return choices.get((int) value);
            }
            return isBoolean()
                    ? String.valueOf(value == 1)
                    : Unit.of(engineName()).number(value);
        }

        private boolean isBoolean() {
            return !isDecimal && min == 0 && max == 1;
        }

        /** Replaces a choice, and {@code true} and {@code false} if this is a boolean. */
        public String asNumber(String text) {
            if (choices.contains(text)) {
                return String.valueOf(choices.indexOf(text));
            } else if (!choices.isEmpty()) {
                throw new IllegalArgumentException(
                        name + " must be one of " + String.join(", ", choices) + ", but is \"" + text + '"');
            }
            return isBoolean() && text.matches("(?i)true|false") ? (Boolean.parseBoolean(text) ? "1" : "0") : text;
        }
    }

    static BotSpec read(RecordReader records, int protocol) throws BotException {
        final String name = nameOf(records.text());
        final String symbolsLocation = records.text();
        final String capital = protocol == Protocol.FIRST_VERSION ? "" : records.text();
        final String fees = protocol == Protocol.FIRST_VERSION ? "" : records.text();
        final List<String> symbols = records.texts("the number of symbols", Protocol.MAX_LEGS);
        final List<Timeframe> timeframes = new ArrayList<>();
        for (int i = records.within("the number of time frames", 0, StrategyPortfolio.MAX_PERIODS); i > 0; i--) {
            timeframes.add(new Timeframe(
                    records.word(), records.within("warmup", 0, MAX_BARS), records.within("max_history", 0, MAX_BARS)));
        }
        final List<Param> params = new ArrayList<>();
        for (int i = records.within("the number of parameters", 0, MAX_PARAMS); i > 0; i--) {
            params.add(new Param(
                    records.text(),
                    records.word() != 0,
                    records.word(),
                    records.word(),
                    records.word(),
                    protocol == Protocol.FIRST_VERSION
                            ? List.of()
                            : records.texts("the number of choices", MAX_CHOICES)));
        }
        final long bits = records.word();
        final Set<Callback> callbacks = EnumSet.allOf(Callback.class);
        callbacks.removeIf(callback -> (bits & (1L << callback.ordinal())) == 0);
        return new BotSpec(
                name,
                symbols,
                symbolsLocation,
                capital,
                fees,
                timeframes,
                params,
                callbacks,
                protocol,
                (bits & HAS_COLUMNS) != 0,
                (bits & IS_FREQTRADE) == 0
                        ? Freqtrade.NONE
                        : new Freqtrade(true, records.text(), records.text(), records.text(), (bits & IS_DRY_RUN) != 0),
                (bits & HAS_PAIR_LIST) == 0 ? "" : records.text(),
                (bits & HAS_DEPTH) == 0 ? 0 : records.within("order_book_depth", 1, MAX_DEPTH));
    }

    /** Whether the package predates signal columns and trade management, and must not receive their records. */
    public boolean isFirstProtocol() {
        return protocol == Protocol.FIRST_VERSION;
    }

    private static String nameOf(String className) {
        final String words = NEW_WORD.matcher(className).replaceAll("-").toLowerCase(Locale.ROOT);
        final String name = words.replaceAll("[^a-z0-9]+", "-").replaceAll("^[^a-z]+", "");
        return name.isEmpty() ? "bot" : name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
    }

    /**
     * Finds the bot's symbols among instruments, and returns them in the bot's order. A symbol without a market prefers spot.
     *
     * @throws BotException at the line of the symbols, if one is missing or ambiguous
     */
    public <T> List<T> select(List<T> candidates, Function<T, InstrumentName> nameOf) throws BotException {
        return select(candidates, nameOf, List.of());
    }

    /** @param traded the bot's present instruments, whose exchange a symbol keeps if the cell has gained another that fits it too */
    public <T> List<T> select(List<T> candidates, Function<T, InstrumentName> nameOf, List<T> traded)
            throws BotException {
        final List<InstrumentName> own = traded.stream()
                .map(nameOf)
                .filter(each -> !isNamedExactly(each))
                .toList();
        final List<InstrumentName> names = candidates.stream().map(nameOf).toList();
        final List<T> selected = new ArrayList<>();
        for (final String symbol : symbols) {
            final InstrumentName name =
                    resolve(symbol, names.stream().distinct().toList(), own);
            final T found = candidates.get(names.indexOf(name));
            if (selected.contains(found)) {
                throw new BotException(
                        symbolsLocation + ": symbols names " + text(List.of(name)) + " twice: remove one");
            }
            selected.add(found);
        }
        if (symbols.isEmpty()) {
            return preferring(candidates, each -> isAtOwnExchange(nameOf.apply(each)));
        }
        // The bot's code looks its symbols up among the selected instruments, so they must be unambiguous there.
        return traded.isEmpty() ? selected : select(selected, nameOf);
    }

    private InstrumentName resolve(String symbol, List<InstrumentName> known, List<InstrumentName> own)
            throws BotException {
        final InstrumentName typed = InstrumentName.parseOrLiteral(symbol);
        // A symbol stays at the exchange where the bot trades it. A new symbol without a suffix joins the others.
        final Set<String> kept = preferring(own, typed::matches).stream()
                .filter(each -> typed.suffix().isEmpty() || typed.matches(each))
                .map(InstrumentName::exchange)
                .collect(Collectors.toSet());
        final List<InstrumentName> matching = preferring(
                preferring(known.stream().filter(typed::matches).toList(), this::isAtOwnExchange),
                each -> kept.contains(each.exchange()));
        final List<InstrumentName> found = preferring(
                typed.select(preferring(matching, each -> !each.isDerivative()), each -> each), own::contains);
        if (found.size() != 1) {
            throw new BotException(symbolsLocation + (found.isEmpty() ? ": unknown" : ": ambiguous") + " symbol "
                    + symbol + ": use one of " + text(found.isEmpty() ? known : found));
        }
        return found.getFirst();
    }

    /** Whether one of the symbols names this instrument by its exchange, or by its exchange's own suffix. */
    private boolean isNamedExactly(InstrumentName instrument) {
        return symbols.stream()
                .map(InstrumentName::parseOrLiteral)
                .anyMatch(typed -> typed.matches(instrument)
                        && (!typed.exchange().isEmpty() || typed.suffix().equals(instrument.suffix())));
    }

    /** Freqtrade's ids may continue with a market, as in binanceusdm. */
    private boolean isAtOwnExchange(InstrumentName name) {
        return freqtrade.exchange().toLowerCase(Locale.ROOT).contains(name.exchange());
    }

    /** The items that pass a test, or all if none does. */
    private static <T> List<T> preferring(List<T> all, Predicate<T> test) {
        final List<T> passing = all.stream().filter(test).toList();
        return passing.isEmpty() ? all : passing;
    }

    private static String text(List<InstrumentName> names) {
        return names.stream().map(each -> each.spelling() + "." + each.suffix()).collect(Collectors.joining(", "));
    }

    /** Whether the bot's symbols could select this instrument. */
    public boolean lists(InstrumentName instrument) {
        return symbols.isEmpty()
                || !pairList.isEmpty()
                || symbols.stream()
                        .anyMatch(each -> InstrumentName.parseOrLiteral(each).matches(instrument));
    }
}
