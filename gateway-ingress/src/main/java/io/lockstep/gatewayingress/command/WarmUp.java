package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.log.HistorySuppliedEncoder;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.bot.BotKind;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Sends the history that a portfolio strategy lacks into the log, so that members and replays need no other source. */
final class WarmUp implements AutoCloseable {
    /** With 40 bytes each, this many fit into one input. */
    private static final int BARS_PER_MESSAGE = 25;

    private static final int MAX_LISTED = 10;
    private static final int UNITS_SCALE = 8;

    /** In ticks and lots. */
    private record Bar(long open, long high, long low, long close, long lots) {}

    private record Request(
            LegStatus leg,
            LegStatus.Series series,
            DirectoryReader.Instrument instrument,
            FutureTask<List<HistorySource.Candle>> candles) {}

    /** The warm-up of one strategy. */
    final class Pending {
        private final CellConfig.Strategy strategy;
        private final List<Request> requests;
        private final boolean wasWarm;
        private final Set<String> problems = new LinkedHashSet<>();
        private int supplied;

        private Pending(CellConfig.Strategy strategy, List<Request> requests) {
            this.strategy = strategy;
            this.requests = requests;
            wasWarm = requests.isEmpty();
        }

        /** Sends the candles that have arrived, and returns whether that was all. */
        boolean poll() throws IOException {
            for (final Iterator<Request> open = requests.iterator(); open.hasNext(); ) {
                final Request request = open.next();
                if (!isConcurrent) {
                    request.candles.run();
                }
                if (request.candles.isDone()) {
                    supplied += supply(strategy.id(), request, problems);
                    open.remove();
                }
            }
            return requests.isEmpty();
        }

        /** Lines for the user, each with a leading line break. History that is missing delays trading, but is no error. */
        List<String> report() throws IOException {
            return wasWarm ? List.of() : describe(strategy, supplied, problems);
        }
    }

    private final Commands commands;
    private final HistorySource source;
    private final boolean isConcurrent;
    private final Map<Exchange, ExecutorService> threads = new HashMap<>();

    /** @param isConcurrent whether each exchange is read on a thread of its own, so that a slow one delays no other */
    WarmUp(Commands commands, HistorySource source, boolean isConcurrent) {
        this.commands = commands;
        this.source = source;
        this.isConcurrent = isConcurrent;
    }

    /** Warms up one strategy on the calling thread, and returns its report. */
    static List<String> run(Commands commands, HistorySource source, CellConfig.Strategy strategy) throws IOException {
        final Pending pending = new WarmUp(commands, source, false).begin(strategy);
        pending.poll();
        return pending.report();
    }

    Pending begin(CellConfig.Strategy strategy) throws IOException {
        final Directory.Strategy defined = commands.directory().findStrategy(strategy.id());
        final List<Request> requests = new ArrayList<>();
        if (defined != null && commands.query(queries -> queries.isPortfolio(defined))) {
            for (final LegStatus leg : legs(strategy)) {
                for (final LegStatus.Series series : leg.series()) {
                    if (series.isCold()) {
                        requests.add(request(leg, series));
                    }
                }
            }
        }
        return new Pending(strategy, requests);
    }

    private Request request(LegStatus leg, LegStatus.Series series) throws IOException {
        final int instrumentId = commands.directory().shard(leg.shardId()).instrumentId();
        final DirectoryReader.Instrument instrument =
                commands.query(queries -> queries.findInstrument(instrumentId)).orElseThrow();
        final Venue venue = Venue.valueOf(instrument.venue().name());
        final FutureTask<List<HistorySource.Candle>> candles =
                new FutureTask<>(() -> source.latest(venue, instrument.symbol(), series.lengthNs(), series.kept()));
        if (isConcurrent) {
            threads.computeIfAbsent(
                            VenueRegistry.exchange(venue),
                            exchange -> Executors.newSingleThreadExecutor(Thread.ofPlatform()
                                    .daemon()
                                    .name("warm-up-" + exchange.name())
                                    .factory()))
                    .execute(candles);
        }
        return new Request(leg, series, instrument, candles);
    }

    @Override
    public void close() {
        threads.values().forEach(ExecutorService::shutdownNow);
    }

    private List<String> describe(CellConfig.Strategy strategy, int supplied, Set<String> problems) throws IOException {
        final List<String> lines = new ArrayList<>();
        if (supplied > 0) {
            lines.add(strategy.name() + " received " + supplied + " bars of history");
        }
        problems.stream().limit(MAX_LISTED).forEach(problem -> lines.add(strategy.name() + ": " + problem));
        final List<String> cold = cold(strategy);
        if (!cold.isEmpty()) {
            lines.add(strategy.name() + " does not trade these until live bars have warmed them up: "
                    + String.join("; ", cold.subList(0, Math.min(MAX_LISTED, cold.size())))
                    + (cold.size() > MAX_LISTED ? "; and " + (cold.size() - MAX_LISTED) + " more" : "")
                    + (BotKind.isBot(strategy.kind())
                            ? ""
                            : ". To supply history: repeat lockstep apply with --download"));
        }
        return lines.stream().map(line -> "\n" + line).toList();
    }

    private List<LegStatus> legs(CellConfig.Strategy strategy) throws IOException {
        return commands.query(
                queries -> queries.legs(strategy.id(), strategy.shardIds().size()));
    }

    private List<String> cold(CellConfig.Strategy strategy) throws IOException {
        final Directory directory = commands.directory();
        return legs(strategy).stream()
                .flatMap(leg -> leg.series().stream()
                        .filter(LegStatus.Series::isCold)
                        .map(each -> directory.shard(leg.shardId()).name() + " has " + each.progress()))
                .toList();
    }

    /** Returns the number of bars that the engine accepted. */
    private int supply(int strategyId, Request request, Set<String> problems) throws IOException {
        final LegStatus leg = request.leg;
        final LegStatus.Series series = request.series;
        final Directory.Shard shard = commands.directory().shard(leg.shardId());
        if (request.candles.state() == Future.State.FAILED) {
            problems.add("no history for " + shard.name() + ": "
                    + request.candles.exceptionNow().getMessage());
            return 0;
        }
        final NavigableMap<Long, Bar> bars;
        try {
            bars = gapless(request.candles.resultNow(), series, request.instrument, leg);
        } catch (ArithmeticException e) {
            problems.add("no history for " + shard.name() + ": " + e.getMessage());
            return 0;
        }
        final List<Map.Entry<Long, Bar>> all = List.copyOf(bars.entrySet());
        for (int end = all.size(); end > 0; end -= BARS_PER_MESSAGE) {
            final RejectReason reason =
                    send(strategyId, leg, series, all.subList(Math.max(0, end - BARS_PER_MESSAGE), end));
            if (reason != RejectReason.NONE) {
                problems.add(
                        "the history of " + shard.name() + " was rejected: " + explanation(reason, bars.lastKey()));
                return all.size() - end;
            }
        }
        return all.size();
    }

    private static String explanation(RejectReason reason, long lastOpenNs) {
        return switch (reason) {
            case OUT_OF_SEQUENCE ->
                "it ends at " + Instant.ofEpochSecond(0, lastOpenNs) + ", but must reach to within two bars of now";
            case INVALID_VALUE ->
                "its candles must be aligned to UTC, with the open and close between a positive low and the high";
            default -> reason.name();
        };
    }

    /** By opening time. A missing candle becomes a flat bar, as it would have live. */
    private static NavigableMap<Long, Bar> gapless(
            List<HistorySource.Candle> candles,
            LegStatus.Series series,
            DirectoryReader.Instrument instrument,
            LegStatus leg) {
        final NavigableMap<Long, Bar> given = new TreeMap<>();
        for (final HistorySource.Candle each : candles) {
            if (each.openNs() <= series.openNs()) {
                given.put(each.openNs(), bar(each, instrument.priceExponent(), leg.unitsPerLot()));
            }
        }
        final NavigableMap<Long, Bar> bars = new TreeMap<>();
        long openNs = given.isEmpty() ? 0 : given.lastKey();
        for (; given.floorKey(openNs) != null && bars.size() <= series.kept(); openNs -= series.lengthNs()) {
            final long close = given.floorEntry(openNs).getValue().close();
            bars.put(openNs, given.getOrDefault(openNs, new Bar(close, close, close, close, 0)));
        }
        return bars;
    }

    private static Bar bar(HistorySource.Candle candle, int priceExponent, long unitsPerLot) {
        final BigDecimal lots = candle.volume()
                .movePointRight(UNITS_SCALE)
                .divide(BigDecimal.valueOf(unitsPerLot), 0, RoundingMode.HALF_EVEN);
        return new Bar(
                ticks(candle.open(), priceExponent),
                ticks(candle.high(), priceExponent),
                ticks(candle.low(), priceExponent),
                ticks(candle.close(), priceExponent),
                lots.longValueExact());
    }

    /** An old candle can be finer than today's tick. */
    private static long ticks(BigDecimal price, int exponent) {
        return price.movePointLeft(exponent).setScale(0, RoundingMode.HALF_EVEN).longValueExact();
    }

    private RejectReason send(int strategyId, LegStatus leg, LegStatus.Series series, List<Map.Entry<Long, Bar>> bars)
            throws IOException {
        final HistorySuppliedEncoder message = commands.desk()
                .begin(new HistorySuppliedEncoder())
                .strategyId(strategyId)
                .shardId(leg.shardId())
                .lengthNs(series.lengthNs())
                .lastOpenNs(bars.getLast().getKey());
        final HistorySuppliedEncoder.BarsEncoder group = message.barsCount(bars.size());
        for (final Map.Entry<Long, Bar> each : bars) {
            final Bar bar = each.getValue();
            group.next()
                    .openTicks(bar.open())
                    .highTicks(bar.high())
                    .lowTicks(bar.low())
                    .closeTicks(bar.close())
                    .volumeLots(bar.lots());
        }
        return commands.desk().carryOut(message);
    }
}
