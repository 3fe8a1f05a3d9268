package io.lockstep.simulation.world;

import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.cell.EventSink;
import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.run.Crowd;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.gatewayingress.command.CellApply;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.Desk;
import io.lockstep.gatewayingress.command.DirectoryReader;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.MarketDataWriter;
import io.lockstep.gatewayingress.feed.SettledMarket;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.listing.Listings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/**
 * All parts of a cell, each a process of its own: three members, the order gateway with its web sockets, the venue behind them.
 * Nothing goes wrong. One tick is longer than any message travels, so that each arrives with the next one.
 */
final class WholeCell implements Cell, ClusterObserver, AutoCloseable {
    private static final long TICK_NS = 2 * VirtualTime.MS;
    /** The engines are told the time so often: from the start on, when it is a multiple of this. */
    private static final long HEARTBEAT_NS = 20 * VirtualTime.MS;

    private static final long STARTED_WITHIN_NS = 30 * VirtualTime.SECOND;
    private static final long ANSWERED_WITHIN_NS = VirtualTime.SECOND;
    private static final int WINDOW = 1 << 20;
    private static final int EVERY_ENTRY = 1 << 16;
    private static final int UNLIMITED = Integer.MAX_VALUE / 2;
    private static final long SEED = 7;

    /** Requests to venues and events have numbers from here on; what is below are answers. */
    private static final int FIRST_OF_ORDERS = 20;

    private final VirtualTime time;
    private final ModelledCluster cluster;
    private final ModelledZooKeeper zooKeeper;
    private final ModelledVenue venue;
    private final ModelledProcess gateway;
    private final Speaker feed;
    private final Speaker operator;
    private final Commands commands;
    private final Crowd market = new Crowd();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private EventSink events = (_, _, _) -> {};

    /** @param directory for the gateway's journal */
    WholeCell(long startNs, PaperCell.Settings settings, Path directory) throws IOException {
        final SplittableRandom random = new SplittableRandom(SEED);
        final Network network = new Network();
        time = new VirtualTime(startNs - STARTED_WITHIN_NS);
        cluster = new ModelledCluster(
                time,
                random.split(),
                new ClusterSettings(
                        VirtualTime.SECOND, 5 * VirtualTime.SECOND, 1, EVERY_ENTRY, UNLIMITED, EVERY_ENTRY, 0, 0),
                network,
                this);
        zooKeeper = new ModelledZooKeeper(time, network);
        venue = new ModelledVenue(time, SEED, exchange(settings), UNLIMITED, UNLIMITED);
        gateway = new ModelledProcess(
                1,
                new ModelledGateway.Surroundings(
                        time,
                        network,
                        new FailPoints(random.split()),
                        accounts(settings).stream()
                                .map(each -> new ModelledGateway.Route(each, venue.handlers(), Node.VENUE))
                                .toList(),
                        false,
                        account -> {
                            throw new IllegalStateException("the process has its own elections");
                        }),
                cluster,
                zooKeeper,
                random.split(),
                directory);
        feed = new Speaker(time, new LogWriter(1, 1, WINDOW), cluster.newSession(Node.FEED, "FEED:feed"));
        final AnsweringDesk desk = new AnsweringDesk();
        operator = new Speaker(
                time,
                new LogWriter(2, 1, WINDOW, desk::onRejection),
                cluster.newSession(Node.OPERATOR, "OPERATOR:operator"));
        commands = new Commands(desk, ANSWERED_WITHIN_NS);
        start(settings, desk);
        advance(startNs);
    }

    private PaperVenue exchange(PaperCell.Settings settings) {
        return PaperVenue.unwritten(
                time.nowNs(),
                new Listings(settings.instruments()),
                settings.fees().common(),
                settings.latency().common(),
                settings.startUnits().common());
    }

    /** Until the gateway trades with all accounts. */
    private void start(PaperCell.Settings settings, Desk desk) throws IOException {
        await(() -> feed.writer().isStarted() && operator.writer().isStarted());
        final SettledMarket log = new SettledMarket(new MarketDataWriter(feed.writer()));
        settings.instruments().forEach(log::define);
        await(() -> feed.writer().acknowledged() == feed.writer().lastSequence());
        market.set(List.of(venue.exchange().marketData(), log));
        new CellApply(desk, settings.cell(), ANSWERED_WITHIN_NS).apply();
        await(() -> settings.cell().shards().stream().allMatch(this::isTraded));
        time.advance(2 * HEARTBEAT_NS - time.nowNs() % HEARTBEAT_NS - TICK_NS);
    }

    /** By their numbers; where a number has no account, there is one that nobody trades with. */
    private static List<Venue> accounts(PaperCell.Settings settings) {
        final List<Venue> accounts = new ArrayList<>();
        for (final CellConfig.Shard shard : settings.cell().shards()) {
            while (accounts.size() <= shard.accountId()) {
                accounts.add(Venue.BINANCE_SPOT);
            }
            final FeedInstrument instrument = settings.instruments().get(shard.instrumentId());
            accounts.set(shard.accountId(), instrument.venue());
        }
        return accounts;
    }

    private boolean isTraded(CellConfig.Shard shard) {
        final ModelledGateway of = gateway.gateway();
        return of != null && of.isCalm(shard.accountId());
    }

    private void await(BooleanSupplier condition) throws IOException {
        final long untilNs = time.nowNs() + STARTED_WITHIN_NS;
        while (!condition.getAsBoolean()) {
            tick();
            if (time.nowNs() > untilNs) {
                throw new AssertionError("nothing goes wrong, and yet it does not go on");
            }
        }
    }

    private void tick() throws IOException {
        time.advance(TICK_NS);
        venue.poll();
        cluster.poll();
        zooKeeper.poll();
        feed.poll();
        operator.poll();
        gateway.poll();
    }

    @Override
    public void advance(long nowNs) throws IOException {
        while (time.nowNs() + TICK_NS <= nowNs) {
            tick();
        }
    }

    @Override
    public void attach(EventSink newEvents, StrategyTrace why) {
        events = newEvents;
        leader().host().attach(why);
    }

    private ModelledMember leader() {
        return Objects.requireNonNull(cluster.leader());
    }

    @Override
    public List<String> closedGates() {
        return List.of();
    }

    @Override
    public Commands commands() {
        return commands;
    }

    @Override
    public MarketData market() {
        return market;
    }

    /** The leader's, which is the first to apply anything. */
    @Override
    public EngineState engine() {
        return leader().host().state();
    }

    @Override
    public void close() throws IOException {
        gateway.die("at the end");
        venue.close();
    }

    // What the log says

    @Override
    public void onOutput(LogEntry entry, DirectBuffer buffer, int offset, int length) {
        header.wrap(buffer, offset);
        if (header.templateId() >= FIRST_OF_ORDERS) {
            events.onEvent(header.templateId(), buffer, offset);
        }
    }

    @Override
    public void onViolation(Checker checker, String what) {
        throw new AssertionError(checker + ": " + what);
    }

    /** Time goes on while a command waits for its answer. */
    private final class AnsweringDesk implements Desk {
        private final Map<Long, RejectReason> rejections = new HashMap<>();

        void onRejection(long sequence, RejectReason reason, long changeId) {
            rejections.put(sequence, reason);
        }

        @Override
        public <E extends MessageEncoderFlyweight> E begin(E encoder) {
            return operator.writer().begin(encoder);
        }

        @Override
        public RejectReason carryOut(MessageEncoderFlyweight encoder) throws IOException {
            final long sequence = operator.writer().commit(encoder);
            await(() -> operator.writer().acknowledged() >= sequence);
            return rejections.getOrDefault(sequence, RejectReason.NONE);
        }

        @Override
        public DirectoryReader told() {
            return operator.told();
        }

        @Override
        public @Nullable Long latestOrder() {
            return operator.told().order(operator.writer().lastSequence());
        }

        @Override
        public long pendingChange() {
            return 0;
        }
    }
}
