package io.lockstep.benchmarks.age;

import io.lockstep.benchmarks.workload.AcceptingVenue;
import io.lockstep.benchmarks.workload.EngineSetup;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.maintenance.SnapshotThinning;
import io.lockstep.clusternode.maintenance.Snapshots;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.BotClaimEncoder;
import io.lockstep.codecs.log.BotDecisionEncoder;
import io.lockstep.codecs.log.BotDeploymentChangedEncoder;
import io.lockstep.codecs.log.DecisionEnd;
import io.lockstep.codecs.log.DeploymentAction;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.IntentKind;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ScopeRetiredEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.statemachine.engine.bot.BotLease;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.session.Role;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Generates a cell's past: a bot trades 20 pairs on five-minute bars, and each week gets a new version and exchanges one pair. At the end it
 * is flat, and retired with its shards, so that a real gateway and a new paper wallet can take over.
 */
final class PastTrading {
    static final int PAIRS = 20;
    static final int TRADES_PER_YEAR = 100_000;
    static final Duration BAR = Duration.ofMinutes(5);

    private static final long HOUR = Duration.ofHours(1).dividedBy(BAR);
    private static final long WEEK = Duration.ofDays(7).dividedBy(BAR);
    private static final long YEAR = Duration.ofDays(365).dividedBy(BAR);
    /** Above the instruments and shards of the deployment. */
    private static final int FIRST_ID = 100;

    private static final int STRATEGY = 100;
    private static final String NAME = "past";
    private static final int GATEWAY = 99;
    private static final int OPEN_TRADES = 5;
    private static final long LOTS = 100;
    private static final long FEE_UNITS = 10_000;

    private final AcceptingVenue venue = new AcceptingVenue();
    private final SplittableRandom random = new SplittableRandom(1);
    private final int[] shards = IntStream.range(FIRST_ID, FIRST_ID + PAIRS).toArray();
    private final long[] ticks =
            LongStream.generate(() -> EngineSetup.MID_TICKS).limit(PAIRS).toArray();
    private final ArrayDeque<Integer> openLegs = new ArrayDeque<>();
    private final VirtualMember member;
    private final EngineSetup setup;
    private int nextId = FIRST_ID + PAIRS;
    private long trades;
    private long fills;

    private PastTrading(NodeConfig config, long startNs) throws IOException {
        member = new VirtualMember(config, startNs, venue);
        setup = new EngineSetup(member);
    }

    /**
     * Fills an empty data directory, and returns the number of trades.
     *
     * @param skipsDeleted whether to save the time for the snapshots that thinning would delete
     */
    static long generate(NodeConfig config, int days, long endNs, boolean skipsDeleted) throws IOException {
        final long bars = Duration.ofDays(days).dividedBy(BAR);
        final long startNs = endNs - endNs % BAR.toNanos() - bars * BAR.toNanos();
        // The bar's number stands in for the log position.
        final Map<Long, SnapshotThinning.Fate> fates = SnapshotThinning.plan(LongStream.rangeClosed(1, bars / HOUR)
                .mapToObj(hour -> new Snapshots.Taken(hour * HOUR, startNs + hour * HOUR * BAR.toNanos()))
                .toList());
        final PastTrading past = new PastTrading(config, startNs);
        try (VirtualMember member = past.member) {
            past.begin();
            for (long bar = 1; bar <= bars; bar++) {
                member.setTimeNs(startNs + bar * BAR.toNanos());
                past.trade(bar);
                if (bar % HOUR == 0 && bar < bars) {
                    member.snapshot(!skipsDeleted || fates.get(bar) != SnapshotThinning.Fate.DELETE);
                }
            }
            past.end();
        }
        return past.trades;
    }

    private void begin() {
        // As init sets them. In a cell with shards, they would need a second person.
        setup.cellLimit(RiskLimit.SINGLE_OPERATOR, 1);
        setup.cellLimit(RiskLimit.RESUME_NEXT_DAY, 1);
        for (final int id : shards) {
            setup.pair(id, 0);
        }
        deploy(0);
        setup.start(STRATEGY);
        member.sendUnsequenced(
                Role.OPERATOR,
                member.begin(Role.OPERATOR, new BotClaimEncoder())
                        .strategyId(STRATEGY)
                        .writerId(1));
    }

    private void deploy(long version) {
        member.send(
                Role.OPERATOR,
                member.begin(Role.OPERATOR, new BotDeploymentChangedEncoder())
                        .action(DeploymentAction.PUSH)
                        .bot(NAME)
                        .digest("%064x".formatted(version)));
        final PortfolioDefinedEncoder definition = member.begin(Role.OPERATOR, new PortfolioDefinedEncoder())
                .strategyId(STRATEGY)
                .kind("bot:5m/0")
                .name(NAME);
        final PortfolioDefinedEncoder.ShardsEncoder legs = definition.shardsCount(PAIRS);
        IntStream.of(shards).forEach(id -> legs.next().shardId(id));
        member.send(Role.OPERATOR, definition);
    }

    private void trade(long bar) {
        final int leg = (int) (trades % PAIRS);
        if (bar % WEEK == 0) {
            final int dropped = shards[leg];
            shards[leg] = nextId++;
            setup.pair(shards[leg], 0);
            deploy(bar / WEEK);
            retire(Scope.SHARD, dropped);
        }
        // The lease of five seconds has expired since the previous bar.
        member.send(
                Role.GATEWAY,
                member.begin(Role.GATEWAY, new LeaseRequestEncoder()).gatewayId(GATEWAY));
        for (int i = 0; i < PAIRS; i++) {
            ticks[i] += random.nextLong(-1_000, 1_001);
            member.send(
                    Role.FEED,
                    member.begin(Role.FEED, new BestQuoteEncoder())
                            .instrumentId(shards[i])
                            .receiveTimeNs(member.timeNs())
                            .venueSequence(bar)
                            .bidTicks(ticks[i])
                            .bidLots(100 * LOTS)
                            .askTicks(ticks[i] + 1)
                            .askLots(100 * LOTS));
        }
        if (trades < bar * TRADES_PER_YEAR / YEAR) {
            trades++;
            openLegs.add(leg);
            target(leg, LOTS);
        }
        if (openLegs.size() > OPEN_TRADES) {
            target(openLegs.remove(), 0);
        }
        venue.requireNothingRejected();
    }

    /** The bot's decision, and the fill of its order. */
    private void target(int leg, long lots) {
        final BotLease lease = Objects.requireNonNull(
                        BotStrategy.of(member.host().state().strategies().find(STRATEGY)))
                .lease();
        final BotDecisionEncoder decision = member.begin(Role.OPERATOR, new BotDecisionEncoder())
                .strategyId(STRATEGY)
                .epoch(lease.epoch())
                .sequence(lease.sequence() + 1)
                .position(member.host().position())
                .eventTimeNs(member.timeNs())
                .checkpointBytes(-1)
                .end(DecisionEnd.COMMIT);
        decision.intentsCount(1)
                .next()
                .kind(IntentKind.TARGET_LOTS)
                .shardId(shards[leg])
                .value(lots)
                .priceTicks(0)
                .key(0);
        decision.reasonsCount(1)
                .next()
                .shardId(shards[leg])
                .hasValue((short) 1)
                .value(Double.doubleToLongBits(random.nextDouble()))
                .label("score");
        decision.checkpointCount(0);
        member.sendUnsequenced(Role.OPERATOR, decision);
        final SyntheticOrder order = member.host().state().orders().firstOpen();
        if (order == null) {
            throw new IllegalStateException("the generated bot has sent no order for trade " + trades);
        }
        venue.ignoreAll();
        final ExecutionReportEncoder fill = venue.begin(member, order.orderId(), 1, shards[leg])
                .kind(ExecutionKind.FILL)
                .side(lots == 0 ? Side.SELL : Side.BUY)
                .epoch(order.shard().account().epoch())
                .tradeId(++fills)
                .priceTicks(ticks[leg])
                .quantityLots(LOTS)
                .feeUnits(FEE_UNITS)
                .feeAsset("USDT");
        member.send(Role.GATEWAY, fill);
    }

    private void end() {
        openLegs.forEach(leg -> target(leg, 0));
        member.send(
                Role.OPERATOR,
                member.begin(Role.OPERATOR, new StrategyCommandEncoder())
                        .strategyId(STRATEGY)
                        .action(StrategyAction.STOP));
        retire(Scope.STRATEGY, STRATEGY);
        IntStream.of(shards).forEach(id -> retire(Scope.SHARD, id));
        venue.requireNothingRejected();
        member.closeSessions();
        member.snapshot(true);
    }

    private void retire(Scope kind, int id) {
        member.send(
                Role.OPERATOR,
                member.begin(Role.OPERATOR, new ScopeRetiredEncoder())
                        .scopeKind(kind)
                        .scopeId(id));
    }
}
