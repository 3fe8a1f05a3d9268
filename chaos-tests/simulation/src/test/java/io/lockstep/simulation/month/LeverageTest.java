package io.lockstep.simulation.month;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.SetLeverage;
import io.lockstep.commands.SetStop;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.engine.venue.MarginStatus;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LeverageTest {
    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldBlockEntriesButNotTheStopIfTheVenueKeepsItsSettings(Venue market, @TempDir Path directory) {
        try (MonthCell cell = new MonthCell(market, 1, 0, directory, null)) {
            cell.addShard(0);
            cell.startGateway(false);
            cell.awaitComparison();
            cell.command(new SetLeverage("0", MarginMode.ISOLATED, "25", false));
            cell.buy(0, StrictExchange.COIN);
            cell.await(5, "the entry", () -> !cell.isFlat(0));
            cell.setStop(0);

            // (1,001 - 1,001 / 25) / (1 - 0.4%), which is above the stop at 950
            assertThat(status(cell).liquidationTicks()
                            * Math.pow(10, cell.shard(0).instrument().priceExponent()))
                    .isBetween(964.81, 964.82);
            assertThat(status(cell).preempts(cell.positions().getFirst(), 1)).isTrue();

            for (final SetLeverage refused : List.of(
                    new SetLeverage("0", MarginMode.ISOLATED, "500", false),
                    new SetLeverage("0", MarginMode.CROSS, "5", false))) {
                cell.command(refused);
                cell.await(10, "the result", () -> !status(cell).isPending());
                assertThat(status(cell).code()).isNotZero();
                assertThat(cell.buy(0, StrictExchange.COIN)).isEqualTo(RejectReason.LEVERAGE_DIFFERS);
            }

            cell.command(new SetStop("0", null, "990"));
            cell.killGateway();
            cell.exchange.ticks[0] = 989_00;
            cell.startGateway(true);
            cell.await(15, "the stop", () -> cell.isFlat(0));
            assertThat(cell.shard(0).scope().cause()).isNull();
        }
    }

    @Test
    void shouldReportBybitsNewModeForAllShardsIfAnUnreadShardRequestsIt(@TempDir Path directory) {
        try (MonthCell cell = new MonthCell(Venue.BYBIT_LINEAR, 12, 50_000_000, directory, null)) {
            IntStream.range(0, 12).forEach(cell::addShard);
            cell.command(new SetLeverage("11", MarginMode.ISOLATED, "5", false));
            cell.startGateway(false);
            cell.await(
                    10,
                    "the first report",
                    () -> cell.shard(0).marginMode() == MarginMode.CROSS
                            && cell.shard(0).leverage() > 0);

            cell.await(10, "the other shard's mode", () -> cell.shard(0).marginMode() == MarginMode.ISOLATED);
        }
    }

    @Test
    void shouldKeepTheModeOfAnOkxPositionIfANewGatewayFindsARequestForAnother(@TempDir Path directory) {
        try (MonthCell cell = new MonthCell(Venue.OKX_SWAP, 1, 50_000_000, directory, null)) {
            cell.addShard(0);
            cell.startGateway(false);
            cell.awaitComparison();
            cell.command(new SetLeverage("0", MarginMode.ISOLATED, "25", false));
            cell.buy(0, StrictExchange.COIN);
            cell.await(5, "the entry", () -> !cell.isFlat(0));
            cell.killGateway();
            cell.command(new SetLeverage("0", MarginMode.CROSS, "5", false));
            cell.startGateway(true);

            cell.await(30, "the result", () -> !status(cell).isPending());
            assertThat(status(cell).code()).isNotZero();
            assertThat(cell.shard(0).marginMode()).isEqualTo(MarginMode.ISOLATED);
        }
    }

    @Test
    void shouldFollowTheModeOfAnOkxPositionThatWasOpenedOutsideTheCell(@TempDir Path directory) {
        try (MonthCell cell = new MonthCell(Venue.OKX_SWAP, 1, 50_000_000, directory, null)) {
            cell.addShard(0);
            cell.startGateway(false);
            cell.awaitComparison();
            cell.command(new SetLeverage("0", MarginMode.ISOLATED, "5", false));
            cell.await(5, "the new mode", () -> cell.shard(0).marginMode() == MarginMode.ISOLATED);
            cell.run(5);

            cell.exchange.trade(0, BigDecimal.ONE);

            cell.await(2, "the position's mode", () -> cell.shard(0).marginMode() == MarginMode.CROSS);
        }
    }

    private static MarginStatus status(MonthCell cell) {
        return new Margins(cell.log.state()).status(cell.shard(0));
    }
}
