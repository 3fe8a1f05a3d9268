package io.lockstep.simulation.month;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Venue;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.CloseTrade;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.listing.Market;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The log has lots of 0.001, and the venue changes its step to 0.0003. Each order has a first fill of 0.0021. */
class FinerStepTest {
    private static final long QUANTITY = 3 * StrictExchange.COIN;
    private static final long VENUE_STEP_UNITS = 30_000;

    @TempDir
    private Path directory;

    private final List<String> story = new ArrayList<>();

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_SPOT"})
    void shouldBookFinerFillsOfEntriesStopsClosesAndBackstops(Venue market) {
        try (MonthCell cell = new MonthCell(market, 1, -3, 0, directory, story::add)) {
            cell.addShard(0);
            cell.startGateway(false);
            cell.awaitComparison();
            cell.exchange.event("quantity-step=0.0003", 0);
            cell.readRules(0);
            cell.exchange.splitFills(0, 210_000);
            assertThat(cell.shard(0).instrument().quantityStepLots()).isEqualTo(3);

            roundTrip(cell, () -> cell.exchange.ticks[0] = 948_00);
            roundTrip(cell, () -> cell.command(ClosePosition.class, "shard=0"));
            cell.exchange.trade(0, new BigDecimal("0.0003"));
            roundTrip(cell, () -> {
                cell.killGateway();
                cell.exchange.ticks[0] = 900_00;
                cell.skip(MonthCell.SECOND);
                cell.startGateway(true);
            });
            if (!cell.exchange.isSpot()) { // on spot, these remainders are below the minimum order
                assertThat(cell.shard(0).position().units()).isBetween(0L, VENUE_STEP_UNITS - 1);
            }
            cell.exchange.trade(0, new BigDecimal("0.0021"));
            cell.run(2);
            if (!cell.exchange.isSpot()) {
                cell.command(CloseTrade.class, "shard=0");
                cell.await(
                        10,
                        "the close of the remainder",
                        () -> cell.shard(0).position().units() < VENUE_STEP_UNITS);
            }
            cell.awaitComparison();

            final PaperAccount account = cell.exchange.account();
            final Holding holding = account.holding(cell.exchange.listing(0));
            assertThat(holding.trades())
                    .filteredOn(trade -> trade.quantityLots() % 100_000 != 0)
                    .hasSizeGreaterThan(10);
            assertThat(cell.shard(0).position().units())
                    .isEqualTo(cell.exchange.isSpot() ? account.balance(Market.SPOT, "XAA") : holding.positionLots());
            assertThat(cell.shard(0).scope().state()).isEqualTo(TradingState.ACTIVE);
            assertThat(story)
                    .filteredOn(line -> line.contains("anomaly"))
                    .hasSize(2)
                    .allMatch(line -> line.contains("FILL_OF_UNKNOWN_ORDER"));
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SPOT", "BYBIT_LINEAR"})
    void shouldDoTheSameOnTheOtherMarkets(Venue market) {
        shouldBookFinerFillsOfEntriesStopsClosesAndBackstops(market);
    }

    private static void roundTrip(MonthCell cell, Runnable exit) {
        cell.exchange.ticks[0] = StrictExchange.START_TICKS;
        cell.publishPrices();
        cell.buy(0, QUANTITY);
        cell.run(1);
        cell.setStop(0);
        cell.await(5, "a backstop", () -> cell.positions().getFirst().backstop().state() == BackstopState.CONFIRMED);
        exit.run();
        cell.await(
                30,
                "the end of the trade",
                () -> cell.isFlat(0)
                        && cell.shard(0).orders().first() == null
                        && cell.shard(0).backstops().first() == null);
    }
}
