package io.lockstep.benchmarks.workload;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LimitSetEncoder;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.testkit.EngineDriver;
import io.lockstep.testkit.InputLog;
import java.io.IOException;
import java.util.EnumSet;

/** Sets a benchmark's engine up, through the log: instruments with a shard each, limits, leases, strategies. */
public final class EngineSetup {
    /** Of every instrument, in ticks; a tick is 0.01. */
    public static final long MID_TICKS = 60_000_00;

    /** Shards are spread over so many accounts; there must be an instrument for each. */
    public static final int ACCOUNTS = 2;

    private static final int GATEWAY_ID = 7;
    private static final int ENTRY_LENGTH = 128;
    private static final long MUCH = Long.MAX_VALUE / 8;
    private static final long SECOND_NS = 1_000_000_000;

    private final InputLog log;

    /** Kept, because renewals are written while allocation is measured. */
    private final LeaseRenewEncoder renewal = new LeaseRenewEncoder();

    public EngineSetup(InputLog log) {
        this.log = log;
    }

    /** Connects a source for each role, with the id {@link #session}. */
    public static EngineDriver connectRoles(EngineDriver log) {
        log.entryLength(ENTRY_LENGTH);
        for (final Role role : EnumSet.complementOf(EnumSet.of(Role.BOT))) {
            log.connect(session(role), role + ":bench", 1);
        }
        return log;
    }

    public static int session(Role role) {
        return role.ordinal() + 1;
    }

    /** Instruments with live feeds, and a shard of the same number for each, which the gateway may act for. */
    public void open(int instruments) throws IOException {
        for (int id = 0; id < instruments; id++) {
            instrument(id);
        }
        log.settle();
        for (int id = 0; id < instruments; id++) {
            shard(id, id % ACCOUNTS);
        }
        log.settle();
        lease();
        log.settle();
    }

    /** An instrument with a live feed, and a shard of the same number. */
    public void pair(int id, int account) {
        instrument(id);
        shard(id, account);
    }

    private void instrument(int id) {
        log.send(Role.FEED, log.instrument(id, InstrumentKind.SPOT, "BASE" + id, MUCH));
        log.send(Role.FEED, log.feedSynced(id));
    }

    /** With limits that never stop an ordinary order. */
    private void shard(int id, int account) {
        log.send(Role.OPERATOR, log.shard(id, account));
        log.send(
                Role.OPERATOR,
                log.shardLimits(id, 50_000, 10 * SECOND_NS)
                        .maxOrderLots(MUCH)
                        .maxOrderNotionalUnits(MUCH)
                        .maxPositionLots(MUCH)
                        .maxOrdersPerWindow(1_000)
                        .windowNs(SECOND_NS / 100));
    }

    /** A limit of the whole cell that is checked, and never reached. */
    public void cellLimit(RiskLimit limit) {
        cellLimit(limit, MUCH);
    }

    public void cellLimit(RiskLimit limit, long value) {
        log.send(Role.OPERATOR, log.cellLimit(limit, value));
    }

    /** Raises the engine's capacity, where that is needed. */
    public void allowOpenOrders(int orders) {
        if (orders > Limit.OPEN_ORDERS.standard()) {
            log.send(
                    Role.OPERATOR,
                    log.begin(Role.OPERATOR, new LimitSetEncoder())
                            .limitId((short) Limit.OPEN_ORDERS.ordinal())
                            .value(orders));
        }
    }

    /** One that is far from the market; its number decides side and size. */
    public void restingOrder(int shard, int number) {
        final boolean isBuy = number % 2 == 0;
        final long priceTicks = MID_TICKS + (isBuy ? -1_000 : 1_000);
        log.send(Role.OPERATOR, log.limitOrder(shard, isBuy ? Side.BUY : Side.SELL, priceTicks, 1 + number % 1_000));
    }

    private void lease() {
        for (int account = 0; account < ACCOUNTS; account++) {
            log.send(Role.GATEWAY, log.leaseRequest(account).gatewayId(GATEWAY_ID));
        }
    }

    /** The gateway goes on to act; the epoch is the one of the first grant. */
    public void renew() {
        for (int account = 0; account < ACCOUNTS; account++) {
            log.send(
                    Role.GATEWAY,
                    log.begin(Role.GATEWAY, renewal).accountId(account).epoch(1).acknowledgedSequence(0));
        }
    }

    /** A strategy on a shard, stopped. */
    public void strategy(int id, int shard, String kind) {
        log.send(Role.OPERATOR, log.strategy(id, kind, kind + "-" + id).shardId(shard));
    }

    public void set(int strategy, String parameter, long value) {
        log.send(Role.OPERATOR, log.parameter(strategy, parameter, value));
    }

    public void start(int strategy) {
        log.send(Role.OPERATOR, log.command(strategy, StrategyAction.START));
    }

    /**
     * A market maker that prices both its sides at every quote, and moves an order when its price is off by a millionth;
     * so all quotes cost it the whole computation, and some lead through risk to an order. It has the shard's number.
     */
    public void marketMaker(int shard) {
        strategy(shard, shard, "market-maker");
        set(shard, "quantityLots", 1_000);
        set(shard, "maxPositionLots", 1_000_000);
        set(shard, "requotePpm", 1);
        set(shard, "requoteIntervalNs", 0);
        start(shard);
    }
}
