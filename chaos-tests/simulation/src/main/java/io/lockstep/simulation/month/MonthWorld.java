package io.lockstep.simulation.month;

import static io.lockstep.simulation.month.MonthCell.require;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.AcceptBalances;
import io.lockstep.commands.AdoptHolding;
import io.lockstep.commands.SetLeverage;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetTradingState;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.venue.exchange.account.UsdmSettings;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Thirty days with an event every one to three days. Before an event, an entry must fill and get its backstop. After it, no shard may be halted, and
 * the ledger must equal the venue.
 */
final class MonthWorld {
    static final int SYMBOLS = 7;

    private static final int TRADED = 2;
    private static final int DELISTED = 2;
    private static final int ADDED = 3;
    private static final int OUTSIDE = 4;
    private static final int FEE_COIN = 5;
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final int DAYS = 30;
    private static final List<String> FINER_STEPS = List.of("0.0001", "0.00025", "0.0004", "0.0025");

    private final MonthCell cell;
    private final StrictExchange exchange;
    private final SplittableRandom random;
    private final MarginMode mode;
    private final MonthHedge hedge;
    private final List<DayEvent> events = new ArrayList<>();
    private int id;

    MonthWorld(MonthCell cell, SplittableRandom random) {
        this.cell = cell;
        this.random = random;
        exchange = cell.exchange;
        hedge = new MonthHedge(cell);
        mode = random.nextBoolean() ? MarginMode.ISOLATED : MarginMode.CROSS;
    }

    /** Those that have begun. */
    List<DayEvent> events() {
        return events;
    }

    /** @throws IllegalStateException at the first violation */
    void run() {
        IntStream.range(0, ADDED).forEach(cell::addShard);
        if (!exchange.isSpot()) {
            cell.command(SetLimit.class, "limit=MAX_LEVERAGE value=20");
            IntStream.range(0, ADDED).forEach(this::requestLeverage);
        }
        hedge.start();
        if (!exchange.isSpot()) {
            requestLeverage(MonthHedge.FIRST);
        }
        cell.startGateway(false);
        cell.awaitComparison();
        while (cell.time.nowNs() < VirtualTime.START_NS + DAYS * DAY_NS) {
            id = random.nextInt(TRADED);
            exchange.ticks[id] =
                    cell.isFlat(id) ? StrictExchange.START_TICKS : exchange.ticks[id] + 100L * random.nextInt(-9, 10);
            enter(id);
            final List<DayEvent> possible =
                    Stream.of(DayEvent.values()).filter(this::isPossible).toList();
            events.add(possible.get(random.nextInt(possible.size())));
            cell.log.note("EVENT " + events.getLast());
            hedge.resize();
            play(events.getLast());
            hedge.verify();
            verify();
            cell.log.restartFromSnapshot();
            cell.skip(random.nextInt(1, 4) * DAY_NS);
            cell.run(1);
            cell.await(60, "trading after an idle time", () -> cell.gateway().isTrading());
        }
        enter(id);
        verify();
    }

    private boolean isPossible(DayEvent event) {
        return switch (event) {
            case NEW_SHARD, LONG_DOWNTIME, DELISTING -> !events.contains(event);
            case FEE_COIN -> exchange.isSpot() && !exchange.account().isUnified();
            case ADOPTION -> exchange.isSpot();
            case NEW_LEVERAGE, LEVERAGE_CHANGED_IN_THE_APP -> !exchange.isSpot();
            case LIQUIDATION -> !exchange.isSpot() && mode == MarginMode.ISOLATED;
            default -> true;
        };
    }

    private void play(DayEvent event) {
        switch (event) {
            case TRANSFERS -> transfers();
            case OUTSIDE_TRADE -> holderTrades(OUTSIDE);
            case TRADE_ON_A_SHARD -> exchange.trade(id, BigDecimal.valueOf(random.nextInt(1, 5), 1));
            case NEW_SHARD -> newShard();
            case DOWNTIME -> downtime(MonthCell.SECOND << random.nextInt(17));
            case LONG_DOWNTIME -> downtime(9 * DAY_NS);
            case MAINTENANCE -> refusal("maintenance=on", "maintenance=off");
            case EXPIRED_KEY -> refusal("keys-expire-in=0", "keys-expire-in=9999999");
            case SLOW_RESPONSES -> slowResponses();
            case WRONG_CLOCK -> wrongClock();
            case NEW_STEPS -> newSteps();
            case FINER_STEP -> finerStep();
            case DELISTING -> delisting();
            case PARTIAL_BACKSTOP -> partialBackstop();
            case FEE_COIN -> {
                exchange.transfer(StrictExchange.coin(FEE_COIN), new BigDecimal("0.005"), true);
                exchange.event("fee-coin=on", FEE_COIN);
            }
            case ADOPTION -> adoption();
            case NEW_LEVERAGE -> newLeverage();
            case UNLISTED_CHANGE -> unlistedChange();
            case LEVERAGE_CHANGED_IN_THE_APP -> leverageChanged();
            case DELEVERAGING -> hedge.deleverage();
            case LIQUIDATION -> liquidation();
        }
    }

    private void enter(int shardId) {
        final long step = cell.stepUnits(shardId);
        final long before = cell.shard(shardId).position().lots();
        cell.publishPrices();
        final RejectReason reason =
                cell.buy(shardId, random.nextLong(StrictExchange.COIN, 2 * StrictExchange.COIN) / step * step);
        require(reason == RejectReason.NONE, "an entry was rejected with " + reason);
        cell.await(30, "an entry's fill", () -> cell.shard(shardId).position().lots() > before);
        cell.setStop(shardId);
        cell.run(2);
        cell.await(
                60,
                "a stop with its backstop",
                () -> cell.positions().stream()
                        .anyMatch(each -> each.shardId() == shardId
                                && each.state() == StopState.ARMED
                                && each.backstop().state() == BackstopState.CONFIRMED));
    }

    /** The price passes the stop, but not its backstop. */
    private void triggerStop() {
        exchange.ticks[id] = exchange.ticks[id] * 95 / 10_000 * 100 - 100;
    }

    private void awaitExit() {
        cell.await(120, "the stop's fill", () -> cell.isFlat(id));
    }

    private void transfers() {
        for (int count = random.nextInt(1, 4); count > 0; count--) {
            exchange.transfer("USDT", BigDecimal.valueOf(random.nextBoolean() ? 500 : -200), true);
            cell.run(1);
        }
    }

    private void holderTrades(int symbol) {
        exchange.trade(symbol, BigDecimal.valueOf(random.nextInt(100, 300), 2));
        exchange.ticks[symbol] += 100L * random.nextInt(-3, 4);
        cell.run(2);
        exchange.trade(symbol, BigDecimal.valueOf(-random.nextInt(1, 99), 2));
    }

    private void newShard() {
        holderTrades(ADDED);
        verify();
        cell.addShard(ADDED);
        cell.run(5);
    }

    /** The gateway dies soon after a transfer, which its successor must not book again. */
    private void downtime(long durationNs) {
        transfers();
        cell.killGateway();
        transfers();
        holderTrades(OUTSIDE);
        if (random.nextBoolean()) {
            exchange.trade(id, BigDecimal.ONE);
        }
        cell.skip(durationNs);
        transfers();
        cell.startGateway(random.nextBoolean());
    }

    private void refusal(String begin, String end) {
        exchange.event(begin);
        cell.await(
                30,
                "the stops' report of the outage",
                () -> cell.positions().stream().noneMatch(each -> each.state() == StopState.ARMED));
        transfers();
        cell.run(random.nextInt(5, 40));
        triggerStop();
        cell.run(3);
        exchange.event(end);
        awaitExit();
    }

    /** The stop triggers under a leader whose clock is hours wrong. The gateway may die with its attempt unanswered. */
    private void wrongClock() {
        cell.log.setClockError(TimeUnit.HOURS.toNanos(random.nextInt(4) == 0 ? -8 : random.nextInt(1, 100)));
        cell.run(8);
        triggerStop();
        cell.publishPrices();
        if (random.nextBoolean()) {
            cell.killGateway();
            cell.startGateway(random.nextBoolean());
        }
        cell.run(random.nextInt(10));
        cell.log.setClockError(0);
        cell.log.failOver(MonthCell.SECOND);
        awaitExit();
        exchange.ticks[id] = StrictExchange.START_TICKS;
        verify();
        enter(id);
    }

    private void slowResponses() {
        cell.setSlow(true);
        triggerStop();
        awaitExit();
        holderTrades(OUTSIDE);
        verify();
        cell.setSlow(false);
    }

    /** The stop triggers before the feed has read the new rules. */
    private void newSteps() {
        final long oldStep = cell.shard(id).instrument().quantityStepLots();
        exchange.event("quantity-step=" + BigDecimal.ONE.movePointLeft(random.nextInt(1, 5)), id);
        exchange.event("price-step=" + BigDecimal.ONE.movePointLeft(random.nextInt(3)), id);
        triggerStop();
        cell.run(4);
        cell.readRules(id);
        cell.await(
                120,
                "the stop's fill",
                () -> cell.isFlat(id) || cell.shard(id).position().lots() < oldStep);
        exchange.ticks[id] = StrictExchange.START_TICKS;
    }

    /** Not every step divides a lot of 0.001. The holder trades in it, and the book splits an entry and the stop within a lot. */
    private void finerStep() {
        final BigDecimal step = new BigDecimal(FINER_STEPS.get(random.nextInt(FINER_STEPS.size())));
        final long stepUnits = step.movePointRight(8).longValueExact();
        exchange.event("quantity-step=" + step, id);
        cell.readRules(id);
        exchange.trade(id, step.multiply(BigDecimal.valueOf(random.nextInt(1, 30))));
        exchange.splitFills(id, stepUnits * random.nextInt(1, 30));
        verify();
        enter(id);
        triggerStop();
        awaitExit();
        exchange.splitFills(id, 0);
    }

    private void delisting() {
        id = DELISTED;
        enter(id);
        exchange.event("delist-in=3600", id);
        cell.readRules(id);
        require(cell.buy(id, StrictExchange.COIN) == RejectReason.DELISTING, "a delisting did not block an entry");
        triggerStop();
        awaitExit();
        cell.skip(TimeUnit.HOURS.toNanos(2));
        cell.readRules(id);
        id = 0;
    }

    private void partialBackstop() {
        cell.killGateway();
        exchange.ticks[id] = exchange.ticks[id] * 93 / 10_000 * 100;
        exchange.publish(exchange.venue.marketData(), id, StrictExchange.COIN / 2);
        cell.skip(TimeUnit.HOURS.toNanos(1));
        cell.startGateway(random.nextBoolean());
        awaitExit();
    }

    private void adoption() {
        exchange.transfer(StrictExchange.coin(id), BigDecimal.ONE, true);
        verify();
        final long before = cell.shard(id).position().units();
        cell.command(AdoptHolding.class, "to=unassigned quantity=1 price=700 shard=" + id);
        require(cell.shard(id).position().units() == before + StrictExchange.COIN, "the coin was not adopted");
        cell.setStop(id);
        triggerStop();
        awaitExit();
    }

    private int requestLeverage(int shardId) {
        final int leverage = random.nextInt(2, 6);
        cell.command(new SetLeverage(Integer.toString(shardId), mode, Integer.toString(leverage), false));
        return leverage;
    }

    /** Where a resting stop locks the leverage, the request must fail with that cause, and the stop must still work. */
    private void unlockLeverage() {
        if (exchange.market == Venue.OKX_SWAP) {
            cell.command(new SetLeverage(Integer.toString(id), mode, "1", false));
            final int code = mode == MarginMode.CROSS ? -59_669 : -59_668;
            cell.await(
                    30,
                    "the rejection of a leverage beside a backstop",
                    () -> cell.shard(id).leverageRequest().code() == code);
            triggerStop();
            awaitExit();
        }
    }

    /** The gateway dies at some point of the request. */
    private void newLeverage() {
        unlockLeverage();
        final int leverage = requestLeverage(id);
        final long failNs = cell.time.nowNs() + random.nextLong(MonthCell.SECOND);
        cell.await(2, "the failover", () -> cell.time.nowNs() >= failNs);
        cell.killGateway();
        cell.startGateway(true);
        cell.await(30, "a takeover", () -> cell.gateway().isTrading());
        enter(id);
        final UsdmSettings actual = exchange.account().settings();
        require(
                actual.leverage(exchange.listing(id)) == leverage
                        && actual.isIsolated(exchange.listing(id)) == (mode == MarginMode.ISOLATED),
                "an entry filled with other margin settings than requested");
    }

    private void unlistedChange() {
        exchange.transfer("USDT", BigDecimal.valueOf(-7), false);
        cell.await(60, "a halt", () -> cell.shards().stream().allMatch(MonthWorld::isHalted));
        cell.awaitComparison();
        cell.command(new AcceptBalances("0", "a fee for inactivity"));
    }

    private void leverageChanged() {
        exchange.setLeverage(id, 6);
        cell.await(90, "the new leverage", () -> cell.shard(id).leverage() == 6);
        require(
                cell.buy(id, StrictExchange.COIN) == RejectReason.LEVERAGE_DIFFERS,
                "another leverage did not block an entry");
        unlockLeverage();
        requestLeverage(id);
    }

    /** Only the mark price falls, so no stop triggers. */
    private void liquidation() {
        final long marginUnits =
                cell.shard(id).position().costUnits() / cell.shard(id).leverage();
        final long before = exchange.account().balance(exchange.wallet(), "USDT");
        exchange.venue.backtestControls().revalue(exchange.listing(id), exchange.ticks[id] / 3);
        exchange.venue.backtestControls().checkMargins(exchange.listing(id));
        final long lossUnits = before - exchange.account().balance(exchange.wallet(), "USDT");
        require(
                Math.abs(lossUnits - marginUnits) < marginUnits / 1_000,
                "a liquidation cost " + lossUnits + ", not the margin of " + marginUnits);
        cell.await(60, "the liquidation's halt", () -> cell.isFlat(id) && isHalted(cell.shard(id)));
        cell.command(SetTradingState.class, "state=ACTIVE shard=" + id);
    }

    private static boolean isHalted(Shard shard) {
        return shard.scope().state() != TradingState.ACTIVE;
    }

    private void verify() {
        cell.awaitComparison();
        cell.await(
                60,
                "a ledger that equals the venue's",
                () -> isEqual("USDT") && cell.shards().stream().allMatch(this::isEqual));
        cell.shards()
                .forEach(shard -> require(
                        !isHalted(shard),
                        "shard " + shard.shardId() + " is halted: "
                                + shard.scope().cause()));
    }

    private boolean isEqual(Shard shard) {
        return exchange.isSpot()
                ? isEqual(shard.instrument().baseAsset())
                : shard.position().units()
                        == exchange.account()
                                .holding(exchange.listing(shard.shardId()))
                                .positionLots();
    }

    /** The venue keeps fractions of the ledger's smallest unit. */
    private boolean isEqual(String asset) {
        final EngineState state = cell.log.state();
        final BigDecimal exact =
                exchange.account().withFraction(asset, exchange.account().exactBalance(exchange.wallet(), asset));
        final long units =
                state.ledger().balanceUnits(LedgerKind.WALLET, 0, state.assets().idOf(asset));
        return exact.movePointRight(8).subtract(BigDecimal.valueOf(units)).abs().compareTo(BigDecimal.ONE) < 0;
    }
}
