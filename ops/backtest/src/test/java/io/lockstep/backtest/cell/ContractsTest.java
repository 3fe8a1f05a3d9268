package io.lockstep.backtest.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.Venue;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fees, funding and margin depend on the coins of a position, whatever its contracts' size. */
final class ContractsTest {
    private static final long UNIT = 100_000_000;

    private long nowNs = TrialCell.START_NS;

    @ParameterizedTest
    @CsvSource({"100000000, 10", "1000000, 1000", "1000000000, 1", "25000000, 40"})
    void shouldValueTenCoinsAlike(long contractUnits, String contracts) throws IOException {
        final List<FeedInstrument> instruments = List.of(new FeedInstrument(
                0,
                Venue.OKX_SWAP,
                InstrumentKind.LINEAR_PERPETUAL,
                "BTC-USDT-SWAP",
                "BTC",
                "USDT",
                0,
                -2,
                1,
                1,
                1,
                UNIT,
                0,
                new FeedTerms(
                        InstrumentStatus.TRADING, "USDT", 0, contractUnits, 0, 0, 0, 0, FeedTerms.EIGHT_HOURS_NS, 0)));
        final PaperCell cell = new PaperCell(
                nowNs,
                new PaperCell.Settings(
                        instruments,
                        PlainCell.of(instruments, "s", "s", 1, TimeUnit.MINUTES.toNanos(1)),
                        new Fees(0, 0, 0, 500),
                        new Latency(Latency.Bounds.NONE, 1),
                        Map.of("USDT", 1_000 * UNIT)),
                (_, _) -> new Strategy() {});
        final Shard shard = cell.engine().shards().get(0);
        cell.market().feedState(0, FeedState.SYNCED);
        price(cell, 1_000, 1);

        cell.commands().execute(PlaceOrder.limit("0", Side.SELL, contracts, "1000"));
        price(cell, 1_000, 2);
        price(cell, 1_090, 2);

        assertThat(shard.position().units()).isEqualTo(-10 * UNIT);
        assertThat(shard.position().feesUnits()).isEqualTo(5 * UNIT);
        assertThat(shard.position().fundingUnits()).isEqualTo(10 * UNIT);
        assertThat(cell.liquidations()).isZero();
        price(cell, 1_098, 2);
        assertThat(cell.liquidations()).isOne();
    }

    private void price(PaperCell cell, long ticks, int fundingPeriod) {
        nowNs += TimeUnit.SECONDS.toNanos(10);
        cell.advance(nowNs);
        cell.market().bestQuote(nowNs, 0, nowNs, ticks, UNIT, ticks + 1, UNIT);
        cell.market()
                .mark(nowNs, 0, ticks, ticks, 1_000_000, TrialCell.START_NS + fundingPeriod * FeedTerms.EIGHT_HOURS_NS);
    }
}
