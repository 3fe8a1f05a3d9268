package io.lockstep.gatewayegress.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.process.FreeSpace;
import io.lockstep.statemachine.engine.order.NotSentCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AssetRiskGateTest {
    private static final long SECOND_NS = 1_000_000_000L;

    /** A tick is a cent, a lot a hundredth. */
    private static final VenueShard SHARD =
            new VenueShard(0, 0, Venue.BINANCE_SPOT, "BTCUSDT", -2, -2, PositionSide.NET, "BTC", "USDT", "USDT", 0);

    @TempDir
    private Path directory;

    private long nowNs = 1_700_000_000L * SECOND_NS;
    private long lastOrderId;

    @SuppressWarnings("NullAway.Init")
    private AssetRiskGate gate;

    @BeforeEach
    void open() {
        open(new GateLimits(3, 5, 1_000_00_000_000L, 10));
    }

    /** Three in a second, five in a minute, 1,000 of notional in a minute. */
    private void open(GateLimits limits) {
        gate = new AssetRiskGate(new KillFiles(directory.resolve("kill"), 0), limits);
    }

    private PlaceRequest order(long orderId, long priceTicks, long quantityLots) {
        return new PlaceRequest(
                new AttemptId(0, orderId, 1),
                1,
                Side.BUY,
                priceTicks == 0 ? OrderType.MARKET : OrderType.LIMIT,
                TimeInForce.GTC,
                false,
                false,
                priceTicks,
                quantityLots,
                nowNs,
                nowNs + SECOND_NS,
                0);
    }

    private @Nullable String send(long priceTicks, long quantityLots) {
        return send(order(++lastOrderId, priceTicks, quantityLots));
    }

    private @Nullable String send(PlaceRequest order) {
        final String refusal = refusal(nowNs, order, SHARD);
        if (refusal == null) {
            gate.count(nowNs, order, SHARD);
        }
        return refusal;
    }

    private PlaceRequest closing(Side side, boolean reduceOnly) {
        return new PlaceRequest(
                new AttemptId(0, ++lastOrderId, 1),
                1,
                side,
                OrderType.LIMIT,
                TimeInForce.GTC,
                false,
                reduceOnly,
                100,
                1,
                nowNs,
                nowNs + SECOND_NS,
                0);
    }

    @Test
    void shouldTakeNoNewRiskWhileTheDiskIsNearlyFull() {
        final AtomicLong left = new AtomicLong();
        final GatewayDisk disk = new GatewayDisk(new FreeSpace(directory, 0, left::get));
        gate = new AssetRiskGate(KillFiles.none(0), new GateLimits(9, 9, Long.MAX_VALUE, 10), disk);
        gate.onJournalFailed(new IOException("No space left on device"));
        assertThat(send(100, 1)).isEqualTo(NotSentCause.EXITS_ONLY.meaning());
        assertThat(send(closing(Side.SELL, false))).isNull();
        assertThat(send(closing(Side.BUY, true))).isNull();
        assertThat(gate.isClosed()).isFalse();

        left.set(Long.MAX_VALUE);
        disk.look();
        assertThat(send(100, 1)).isNull();
        gate.onJournalFailed(new IOException("Input/output error"));
        assertThat(gate.isClosed()).isTrue();
    }

    @Test
    void shouldCloseForGoodBehindTooManyInASecond() {
        for (int i = 0; i < 3; i++) {
            assertThat(send(100, 1)).isNull();
        }
        assertThat(send(100, 1)).isEqualTo("more than 3 orders in a second");
        assertThat(gate.isClosed()).isTrue();
        nowNs += 3_600 * SECOND_NS;
        assertThat(send(100, 1)).isEqualTo("more than 3 orders in a second");
    }

    @Test
    void shouldCloseBehindTooManyInAMinute() {
        for (int i = 0; i < 5; i++) {
            assertThat(send(100, 1)).isNull();
            nowNs += 2 * SECOND_NS;
        }
        assertThat(send(100, 1)).isEqualTo("more than 5 orders in a minute");
    }

    /** A hundredth of a coin each: 900 contracts at 100 are 900 of notional. */
    @Test
    void shouldCountContractsByTheirSize() {
        final VenueShard swap = new VenueShard(
                1, 1, Venue.OKX_SWAP, "BTC-USDT-SWAP", -2, 0, PositionSide.NET, "BTC", "USDT", "USDT", 0);
        gate.onContract(swap, 0);
        assertThat(refusal(nowNs, order(1, 100_00, 900), swap)).contains("contract size");
        assertThat(gate.isClosed()).isFalse();
        gate.onContract(swap, 1_000_000);
        assertThat(refusal(nowNs, order(1, 100_00, 900), swap)).isNull();
        gate.count(nowNs, order(1, 100_00, 900), swap);
        assertThat(refusal(nowNs, order(2, 100_00, 101), swap)).contains("of notional in a minute");
    }

    @Test
    void shouldForgetWhatIsAMinuteOld() {
        for (int i = 0; i < 20; i++) {
            assertThat(send(100, 1)).isNull();
            nowNs += 15 * SECOND_NS;
        }
        assertThat(gate.isClosed()).isFalse();
    }

    @Test
    void shouldCloseBehindTooMuchInAMinute() {
        assertThat(send(100_00, 5_00)).isNull();
        nowNs += SECOND_NS;
        assertThat(send(0, 5_00)).as("a market order counts at the last price").isNull();
        nowNs += SECOND_NS;
        assertThat(send(1, 1)).isEqualTo("more than 1000.00000000 of notional in a minute");
    }

    @Test
    void shouldCloseBehindMoreThanCanBeCounted() {
        assertThat(send(Long.MAX_VALUE, Long.MAX_VALUE)).contains("of notional");
    }

    @Test
    void shouldCloseWhereOneIsAskedForTwice() {
        assertThat(send(order(7, 100, 1))).isNull();
        assertThat(send(order(7, 100, 1))).contains("a second time");
        assertThat(gate.isClosed()).isTrue();
    }

    @Test
    void shouldRefuseWhatIsLateAndGoOn() {
        final PlaceRequest order = order(1, 100, 1);
        nowNs += 2 * SECOND_NS;
        assertThat(send(order)).isEqualTo(NotSentCause.DEADLINE_PASSED.meaning());
        assertThat(gate.isClosed()).isFalse();
        assertThat(send(100, 1)).isNull();
    }

    @Test
    void shouldBeClosedWhileTheKillFileIsThere() throws IOException {
        Files.createFile(directory.resolve("kill"));
        assertThat(send(100, 1)).contains("kill file");
        assertThat(gate.isClosed()).isTrue();
        Files.delete(directory.resolve("kill"));
        assertThat(send(100, 1)).isNull();
        assertThat(gate.isClosed()).isFalse();
    }

    private static VenueBalance balance(String asset, String available, long venueTimeNs) {
        return new VenueBalance(asset, 0, Decimals.parse(available, -8), venueTimeNs);
    }

    /** Seven are wanted at 100, and there are 699.99, or 700. */
    @Test
    void shouldRejectAnUnaffordablePurchaseAlone() {
        gate.onBalance(balance("USDT", "700", 1));
        assertThat(send(100_00, 7_00)).isNull();
        gate.onBalance(balance("USDT", "0", 2));
        assertThat(send(1, 1)).contains("needs more USDT than the venue reports as available");
        assertThat(gate.isClosed()).isFalse();
        open();
        gate.onBalance(balance("USDT", "699.99", 1));
        assertThat(send(100_00, 7_00)).contains("needs more USDT");
    }

    @Test
    void shouldRejectASaleOfMissingCoins() {
        gate.onBalance(balance("BTC", "0.05", 1));
        assertThat(send(sale(1, 5))).isNull();
        gate.onEnded(new AttemptId(0, 1, 1));
        assertThat(send(sale(2, 5))).as("the first one was cancelled").isNull();
        assertThat(send(sale(3, 1))).contains("needs more BTC");
    }

    private PlaceRequest sale(long orderId, long lots) {
        final PlaceRequest buy = order(orderId, 100, lots);
        return new PlaceRequest(
                buy.id(),
                1,
                Side.SELL,
                buy.type(),
                buy.timeInForce(),
                false,
                false,
                100,
                lots,
                nowNs,
                buy.deadlineNs(),
                0);
    }

    /** What was sent since the last word counts; the next word knows of it; an older one says nothing. */
    @Test
    void shouldCountWhatWasSentSinceTheVenueSpoke() {
        gate.onBalance(balance("USDT", "300", 5));
        assertThat(send(100_00, 2_00)).isNull();
        gate.onBalance(balance("USDT", "100", 6));
        gate.onBalance(balance("USDT", "300", 5));
        assertThat(send(100_00, 1_00)).isNull();
        assertThat(send(1, 1)).contains("needs more USDT");
    }

    /** Bought, sold and bought again with the same money, before a venue is asked the next time. */
    @Test
    void shouldCountWhatTradesBroughtSinceTheVenueSpoke() {
        gate.onBalance(balance("USDT", "300", 5));
        gate.onBalance(balance("BTC", "0", 5));
        assertThat(send(100_00, 2_00)).isNull();
        gate.onTrade(SHARD, trade(io.lockstep.codecs.log.Side.BUY));
        assertThat(send(sale(7, 2_00))).isNull();
        gate.onTrade(SHARD, trade(io.lockstep.codecs.log.Side.SELL));
        gate.onBalance(balance("USDT", "100", 6)); // asked for before the sale
        assertThat(send(100_00, 3_00)).isNull();
        nowNs += 2 * SECOND_NS;
        assertThat(send(1, 1)).contains("needs more USDT");
    }

    private static VenueTrade trade(io.lockstep.codecs.log.Side side) {
        return new VenueTrade("", 1, 1, side, 100_00, 2_00, 0, "", true, 7);
    }

    private static final VenueShard PERPETUAL =
            new VenueShard(1, 1, Venue.BINANCE_USDM, "BTCUSDT", -2, -2, PositionSide.NET, "BTC", "USDT", "USDT", 0);

    /** Ten times what is available, and not a cent more; but a position may always be made smaller. */
    @Test
    void shouldRejectAnOrderWithoutMargin() {
        gate.onBalance(balance("USDT", "10", 1));
        assertThat(refusal(nowNs, order(1, 100_00, 1_00), PERPETUAL)).isNull();
        gate.onPosition(PERPETUAL, -1);
        assertThat(refusal(nowNs, order(2, 100_00, 2_00), PERPETUAL)).isNull();
        gate.onPosition(PERPETUAL, 1);
        assertThat(refusal(nowNs, order(3, 100_10, 1_00), PERPETUAL)).contains("needs more USDT");
    }

    private @Nullable String refusal(long atNs, PlaceRequest order, VenueShard shard) {
        final AssetRiskGate.Refusal refusal = gate.refusal(atNs, order, shard);
        return refusal == null ? null : refusal.text();
    }

    @Test
    void shouldNeverGiveARetryableCauseForAnAttemptThatWasSent() {
        final PlaceRequest order = order(1, 100, 1);
        assertThat(send(order)).isNull();

        assertThat(gate.refusal(order.deadlineNs() + 1, order, SHARD))
                .extracting(AssetRiskGate.Refusal::cause)
                .isEqualTo(NotSentCause.GATE_CLOSED);
    }

    @Test
    void shouldNameFundsThatAreLockedAtTheVenue() {
        gate.onBalance(new VenueBalance("BTC", 100_000_000, 0, 1));
        assertThat(send(sale(1, 100))).endsWith("1.00000000 BTC is locked there");
        assertThat(gate.isClosed()).isFalse();
    }

    @Test
    void shouldNotPriceAMarketPurchaseAtAnOldTrade() {
        gate.onTrade(SHARD, trade(io.lockstep.codecs.log.Side.SELL));
        gate.onBalance(balance("USDT", "90", 8));
        assertThat(send(0, 1_00)).isNull();
    }

    @Test
    void shouldPassClosingOrdersBeyondTheRatesAndThroughAClosedGate() {
        for (int id = 100; id < 110; id++) {
            assertThat(send(sale(id, 1))).isNull();
        }
        assertThat(send(100, 1)).contains("orders in a second");
        assertThat(send(sale(110, 1))).isNull();
        assertThat(send(sale(110, 1))).contains("a second time");
        assertThat(refusal(nowNs, closing(Side.BUY, true), PERPETUAL)).isNull();
        gate.onPosition(PERPETUAL, 5);
        assertThat(refusal(nowNs, sale(111, 5), PERPETUAL)).isNull();
        assertThat(refusal(nowNs, sale(112, 6), PERPETUAL)).as("through zero").isNotNull();
    }
}
