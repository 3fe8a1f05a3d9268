package io.lockstep.edge;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.Venue;
import io.lockstep.commands.input.LogInput;
import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Replica;
import io.lockstep.events.decode.EventDecoder;
import io.lockstep.gatewayingress.command.CellApply;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.MarketDataWriter;
import io.lockstep.process.log.LogWriter;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.testkit.EngineDriver;
import io.lockstep.testkit.LoggedInput;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A cell in one thread, for tests and for work on the dashboard: an engine with the strategies of cell.conf, a market that wanders,
 * and a venue that takes every order. Time passes as {@link #tick} says.
 */
final class PlayCell implements OutputSink, Replica, Desk {
    /** The edge's first number as a writer. */
    static final int SOURCE = 200;

    private static final int FEED = 1;
    private static final int WINDOW = 1 << 16;
    private static final int ENTRY_HEADER = 64;
    private static final int LEVELS = 15;
    private static final long[] FIRST_TICKS = {6_000_000, 600_000, 300_000, 300_000, 15_000};

    /** Takes what the engine says to a session. */
    interface Session {
        void onMessage(DirectBuffer buffer, int offset);
    }

    /** A log entry, which another engine can apply too. */
    record Entry(long position, long timeNs, BiConsumer<EngineHost, EventDecoder> effect) {
        void applyTo(EngineHost host, EventDecoder decoder) {
            decoder.beginEntry(position, timeNs);
            effect.accept(host, decoder);
            decoder.endEntry();
        }
    }

    private record Answer(int session, DirectBuffer message) {}

    private final List<FeedInstrument> instruments = new ArrayList<>(
            List.of(spot(0, "BTC", -2, -5), usdm(1, "BTC", -1, -3), spot(2, "ETH", -2, -4), usdm(3, "ETH", -2, -3)));
    private final CellHistory history = new CellHistory(SOURCE);
    private volatile boolean hasFailed;
    private volatile boolean isBehind;
    private final EngineDriver driver = new EngineDriver(Strategies::create, this);
    private final EventDecoder decoder = new EventDecoder(driver.host(), history);
    private final List<Session> sessions = new ArrayList<>();
    private final ArrayDeque<Answer> answers = new ArrayDeque<>();
    private final Map<String, Integer> operators = new HashMap<>();
    private final LogWriter feedWriter = new LogWriter(FEED, 1, 1 << 20);
    private final MarketDataWriter feed = new MarketDataWriter(feedWriter);
    private final PlayVenue venue;
    private final PlayDesk desk;
    private final Random random;
    private final Consumer<Entry> log;
    private final LogWriter.Ingress feedIngress;
    private final long[] ticks = FIRST_TICKS.clone();
    private final List<byte[]> operatorInputs = new ArrayList<>();
    private final Map<String, byte[]> packages = new HashMap<>();
    private long venueSequence;

    /** With the market and the strategies of cell.conf, which run. */
    PlayCell(long startNs, long seed) throws IOException {
        this(startNs, seed, CellConfig.load(null, List.of()));
    }

    PlayCell(long startNs, long seed, CellConfig config) throws IOException {
        this(startNs, seed, config, _ -> {});
    }

    PlayCell(long startNs, long seed, CellConfig config, Consumer<Entry> log) throws IOException {
        this(startNs, seed, config, log, Levels.NEWEST);
    }

    PlayCell(long startNs, long seed, CellConfig config, Consumer<Entry> log, int level) throws IOException {
        this.log = log;
        random = new Random(seed);
        driver.at(startNs).entryLength(ENTRY_HEADER).intercept(this::append);
        append(new Entry(driver.nextPosition(), startNs, (engine, events) -> {
            events.onNewTerm(0, 0);
            engine.onNewTerm(0, level);
        }));
        feedIngress = open("FEED:feed", (buffer, offset) -> feedWriter.onMessage(nowNs(), buffer, offset));
        feedWriter.onSessionOpened(nowNs());
        send(feedWriter, feedIngress);
        instruments.forEach(feed::define);
        instruments.forEach(each -> feed.feedState(each.instrumentId(), FeedState.SYNCED));
        send(feedWriter, feedIngress);
        venue = new PlayVenue(this, random);
        desk = new PlayDesk(this);
        new CellApply(desk, config, TimeUnit.SECONDS.toNanos(1)).apply();
        venue.lease();
    }

    private static FeedInstrument spot(int id, String base, int price, int quantity) {
        return new FeedInstrument(
                id,
                Venue.BINANCE_SPOT,
                InstrumentKind.SPOT,
                base + "USDT",
                base,
                "USDT",
                price,
                quantity,
                1,
                1,
                1,
                900_000_000,
                500_000_000,
                FeedTerms.spot("USDT"));
    }

    private static FeedInstrument usdm(int id, String base, int price, int quantity) {
        return new FeedInstrument(
                id,
                Venue.BINANCE_USDM,
                InstrumentKind.LINEAR_PERPETUAL,
                base + "USDT",
                base,
                "USDT",
                price,
                quantity,
                1,
                1,
                1,
                1_000_000,
                500_000_000,
                FeedTerms.perpetual("USDT"));
    }

    /** The running feed publishes SOLUSDT, and an operator applies the cell file with a new shard 4 for it. */
    synchronized void addInstrument() throws IOException {
        addInstrument(spot(4, "SOL", -2, -3), 0);
    }

    synchronized void addInstrument(FeedInstrument added, int accountId) throws IOException {
        instruments.add(added);
        feed.define(added);
        feed.feedState(added.instrumentId(), FeedState.SYNCED);
        send(feedWriter, feedIngress);
        final CellConfig.Limits limits =
                CellConfig.load(null, List.of()).shards().getFirst().limits();
        final CellConfig cell = new CellConfig(
                List.of(new CellConfig.Instrument(4, added.venue(), added.symbol())),
                List.of(new CellConfig.Shard(4, accountId, 4, limits)),
                List.of());
        new CellApply(desk, cell, TimeUnit.SECONDS.toNanos(1)).apply();
    }

    CellHistory history() {
        return history;
    }

    /** Makes the venue report something. */
    synchronized void atVenue(Consumer<PlayVenue> report) {
        report.accept(venue);
    }

    /** The messages that operators have sent since the last call. */
    synchronized List<byte[]> takeOperatorInputs() {
        final List<byte[]> inputs = List.copyOf(operatorInputs);
        operatorInputs.clear();
        return inputs;
    }

    long nowNs() {
        return driver.timeNs();
    }

    /** Opens a session; the principal is role and name, as FEED:feed. */
    synchronized LogWriter.Ingress open(String principal, Session session) {
        sessions.add(session);
        final long id = driver.openSession(principal);
        return (buffer, offset, length) -> {
            if (principal.startsWith("OPERATOR:")) {
                operatorInputs.add(EngineDriver.copy(buffer, offset, length).byteArray());
            }
            driver.entryLength(ENTRY_HEADER + length).put(id, buffer, offset, length);
            driver.entryLength(ENTRY_HEADER);
            return true;
        };
    }

    private void append(LoggedInput input) {
        append(new Entry(input.position(), input.timeNs(), (engine, events) -> {
            if (input.isMessage()) {
                events.onInput(input.data(), 0, input.data().capacity());
            }
            input.applyTo(engine);
        }));
    }

    private void append(Entry entry) {
        log.accept(entry);
        entry.applyTo(driver.host(), decoder);
    }

    /** All that the writer has, and the answers to it. */
    synchronized void send(LogWriter writer, LogWriter.Ingress ingress) {
        while (writer.poll(nowNs(), ingress) > 0) {
            deliver();
        }
    }

    private void deliver() {
        for (Answer answer = answers.poll(); answer != null; answer = answers.poll()) {
            sessions.get(answer.session() - 1).onMessage(answer.message(), 0);
        }
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        decoder.onOutput(sessionId, buffer, offset, length);
        if (sessionId != EVENT) {
            answers.add(new Answer((int) sessionId, EngineDriver.copy(buffer, offset, length)));
        }
    }

    /** It is so late: the market moves, and the venue trades. */
    synchronized void tick(long newNowNs) {
        driver.at(newNowNs);
        for (final FeedInstrument instrument : instruments) {
            move(instrument.instrumentId());
        }
        send(feedWriter, feedIngress);
        venue.tick();
        driver.tick();
        deliver();
    }

    private void move(int id) {
        final long step = Math.max(1, FIRST_TICKS[id] / 100_000);
        ticks[id] += Math.round(random.nextGaussian() * step);
        final long bid = ticks[id];
        final long ask = bid + Math.max(1, step / 5);
        venueSequence++;
        feed.bestQuote(nowNs(), id, venueSequence, bid, lots(id), ask, lots(id));
        feed.depthBegin(nowNs(), id, venueSequence, true);
        for (int level = 0; level < LEVELS; level++) {
            feed.depthLevel(Side.BUY, bid - level * step, lots(id));
        }
        for (int level = 0; level < LEVELS; level++) {
            feed.depthLevel(Side.SELL, ask + level * step, lots(id));
        }
        feed.depthEnd();
        final boolean isBuy = random.nextBoolean();
        feed.trade(nowNs(), id, isBuy ? Side.BUY : Side.SELL, venueSequence, isBuy ? ask : bid, 1 + random.nextInt(50));
        venue.onQuote(id, bid, ask);
    }

    private long lots(int id) {
        return (1 + random.nextInt(400)) * (id % 2 == 0 ? 100L : 1L);
    }

    @Override
    public synchronized <T extends @Nullable Object> T ask(Function<EngineHost, T> question) {
        return question.apply(driver.host());
    }

    /** As the cluster does it, but at once. */
    @Override
    public synchronized void submit(String principal, long writerId, LogInput input, boolean isUrgent) {
        final LogWriter writer = new LogWriter(
                SOURCE + operators.computeIfAbsent(principal, name -> operators.size()),
                writerId,
                WINDOW,
                (_, _, _) -> {});
        final LogWriter.Ingress ingress =
                open("OPERATOR:" + principal, (buffer, offset) -> writer.onMessage(nowNs(), buffer, offset));
        writer.onSessionOpened(nowNs());
        send(writer, ingress);
        writer.commit(input.encode(writer::begin));
        send(writer, ingress);
        venue.tick();
    }

    @Override
    public synchronized List<String> storePackage(String principal, byte[] zip) {
        packages.put(MemberFiles.digest(zip), zip);
        return List.of();
    }

    @Override
    public synchronized byte[] loadPackage(String digest) {
        return packages.getOrDefault(digest, new byte[0]);
    }

    @Override
    public List<String> principals() {
        return List.of("operator", "operator-2");
    }

    @Override
    public void close() {}

    void setBehind(boolean behind) {
        isBehind = behind;
    }

    @Override
    public boolean isBehind() {
        return isBehind;
    }

    void fail() {
        hasFailed = true;
    }

    @Override
    public boolean hasFailed() {
        return hasFailed;
    }
}
