package io.lockstep.connect;

import io.lockstep.events.AttemptRequested;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.AttemptUpdated;
import io.lockstep.events.BalanceUpdated;
import io.lockstep.events.Bar;
import io.lockstep.events.Decision;
import io.lockstep.events.Event;
import io.lockstep.events.EventHeader;
import io.lockstep.events.ExecutionReported;
import io.lockstep.events.Fill;
import io.lockstep.events.InputResult;
import io.lockstep.events.InstrumentRef;
import io.lockstep.events.OrderRejected;
import io.lockstep.events.OrderUpdated;
import io.lockstep.events.PnlMarked;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.Posting;
import io.lockstep.events.Quote;
import io.lockstep.events.ShardRef;
import io.lockstep.events.StrategyChanged;
import io.lockstep.events.StrategyRef;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.PostingReason;
import io.lockstep.statemachine.engine.market.Venue;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.RequestState;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Events for tests. Each is the only one of its log entry, and entries are 32 bytes apart. */
public final class SampleEvents {
    public static final String CELL = "00000000000000c1";
    public static final InstrumentRef BTC =
            new InstrumentRef(1, "BTCUSDT.usdm", "BTCUSDT", Venue.BINANCE_USDM, "BTC", "USDT", "USDT");
    public static final ShardRef SHARD = new ShardRef(1, "BTCUSDT.usdm#1", 1, BTC);
    public static final StrategyRef MAKER = new StrategyRef(1, "maker");

    private long position;
    private Instant time = Instant.parse("2026-01-31T12:00:00Z");

    public SampleEvents at(String newTime) {
        time = Instant.parse(newTime);
        return this;
    }

    public EventHeader next() {
        position += 32;
        return new EventHeader(CELL, position, 0, time);
    }

    private static BigDecimal decimal(String text) {
        return new BigDecimal(text);
    }

    public OrderUpdated order(long orderId, OrderState state) {
        return new OrderUpdated(
                next(),
                orderId,
                SHARD,
                MAKER,
                Side.BUY,
                OrderType.LIMIT,
                TimeInForce.GTC,
                decimal("60000.10"),
                null,
                decimal("0.002"),
                BigDecimal.ZERO,
                state,
                state == OrderState.FILLED,
                null,
                1,
                true,
                5L,
                null);
    }

    public AttemptSent attempt(long orderId, boolean repeated) {
        return new AttemptSent(
                next(),
                orderId,
                1,
                SHARD,
                MAKER,
                Side.BUY,
                OrderType.LIMIT,
                TimeInForce.GTC,
                true,
                false,
                decimal("60000.10"),
                decimal("0.002"),
                1,
                1,
                time,
                time.plusSeconds(1),
                null,
                repeated,
                null);
    }

    public Fill fill(long tradeId, String realised, String fee) {
        return new Fill(
                next(),
                7,
                1,
                SHARD,
                MAKER,
                tradeId,
                Side.SELL,
                decimal("60000.10"),
                decimal("0.002"),
                Liquidity.MAKER,
                decimal(fee),
                "USDT",
                decimal(realised),
                FillOrigin.ORDER,
                Instant.parse("2026-01-01T00:00:00Z"),
                null);
    }

    /** A fill and its posting, in one log entry. */
    public List<Event> trade(long tradeId, String realised, String fee) {
        final Fill fill = fill(tradeId, realised, fee);
        final List<Posting.Entry> entries = List.of(
                entry(LedgerKind.REALISED, fill.realisedPnl().negate()),
                entry(LedgerKind.FEES, fill.fee()),
                entry(LedgerKind.WALLET, fill.realisedPnl().subtract(fill.fee())));
        return List.of(
                fill, new Posting(new EventHeader(CELL, position, 1, time), 1, PostingReason.FILL, tradeId, entries));
    }

    public Posting funding(String received) {
        return new Posting(
                next(),
                1,
                PostingReason.FUNDING,
                99,
                List.of(
                        entry(LedgerKind.FUNDING, decimal(received).negate()),
                        entry(LedgerKind.WALLET, decimal(received))));
    }

    private static Posting.Entry entry(LedgerKind kind, BigDecimal amount) {
        return new Posting.Entry(kind, 1, kind == LedgerKind.WALLET ? "account 1" : SHARD.name(), "USDT", amount);
    }

    public PositionUpdated position(String quantity) {
        final BigDecimal zero = BigDecimal.ZERO;
        return new PositionUpdated(
                next(),
                SHARD,
                decimal(quantity),
                decimal("120"),
                zero,
                zero,
                zero,
                zero,
                List.of(new PositionUpdated.Owner(null, decimal(quantity))));
    }

    public Quote quote(String bid) {
        return new Quote(next(), BTC, decimal(bid), BigDecimal.ONE, decimal(bid).add(BigDecimal.ONE), BigDecimal.ONE);
    }

    public Bar bar() {
        final BigDecimal price = decimal("60000.10");
        return new Bar(next(), BTC, time.minusSeconds(60), price, price, price, price, BigDecimal.TEN, true);
    }

    public StrategyChanged strategy(StrategyState state) {
        return new StrategyChanged(next(), MAKER, state, "maker is " + state);
    }

    public InputResult command(int sourceId, long writerId, String text) {
        return new InputResult(
                next(), sourceId, writerId, 1, "operator", Role.OPERATOR, "SubmitOrders", text, null, 0, 7, false);
    }

    /** One event for each table, apart from the audit trail's variety. */
    public List<Event> oneOfEach() {
        final BigDecimal one = BigDecimal.ONE;
        final List<Event> events = new ArrayList<>(List.of(
                strategy(StrategyState.RUNNING),
                command(200, 1, "buy 0.002"),
                new Decision(next(), Proposal.Kind.values()[0], 7, SHARD, null, Side.BUY, null, one, null),
                new OrderRejected(next(), 6, SHARD, null, Side.BUY, null, one, RejectReason.HALTED),
                order(7, OrderState.PENDING),
                attempt(7, false),
                new ExecutionReported(
                        next(),
                        7,
                        1,
                        SHARD,
                        ExecutionKind.ACCEPTED,
                        Side.BUY,
                        null,
                        null,
                        null,
                        null,
                        0,
                        Long.MAX_VALUE,
                        0,
                        time,
                        null),
                new AttemptUpdated(
                        next(),
                        7,
                        1,
                        SHARD,
                        OrderState.WORKING,
                        one,
                        RequestState.DONE,
                        RequestState.NONE,
                        Long.MAX_VALUE,
                        0),
                new AttemptRequested(next(), 7, 1, SHARD, AttemptRequested.Action.CANCEL)));
        events.addAll(trade(1, "0", "0.024"));
        events.addAll(List.of(
                position("0.002"),
                new BalanceUpdated(next(), 1, "USDT", decimal("123456789012345678901.00000001")),
                bar()));
        return events;
    }

    /** Only PostgreSQL receives this kind. */
    public PnlMarked mark(@Nullable StrategyRef owner, String realised, String unrealised) {
        return new PnlMarked(
                next(),
                SHARD,
                owner,
                false,
                null,
                time,
                false,
                "USDT",
                decimal(realised),
                BigDecimal.ZERO,
                BigDecimal.ZERO,
                BigDecimal.ZERO,
                decimal(unrealised));
    }

    /** A mark of the shared part that moves a fee. */
    public PnlMarked sharedMark(@Nullable String trader, String fees, String unrealised) {
        return new PnlMarked(
                next(),
                SHARD,
                null,
                true,
                trader,
                time,
                false,
                "USDT",
                BigDecimal.ZERO,
                BigDecimal.ZERO,
                decimal(fees),
                BigDecimal.ZERO,
                decimal(unrealised));
    }
}
