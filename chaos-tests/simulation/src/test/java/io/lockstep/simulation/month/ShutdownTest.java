package io.lockstep.simulation.month;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Venue;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.SetStop;
import io.lockstep.gatewayegress.GracefulShutdown.Policy;
import io.lockstep.gatewayegress.account.AccountShutdown;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.venue.exchange.account.Holding;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The only gateway shuts down while a backstop changes. Each response takes 250 ms. */
class ShutdownTest {
    @TempDir
    private Path directory;

    private MonthCell open(Venue market) {
        final MonthCell cell = new MonthCell(market, 1, MonthCell.SECOND / 4, directory, null);
        cell.addShard(0);
        cell.startGateway(false);
        cell.awaitComparison();
        return cell;
    }

    private MonthCell withStop(Venue market) {
        final MonthCell cell = open(market);
        cell.buy(0, StrictExchange.COIN);
        cell.run(2);
        cell.setStop(0);
        cell.run(20);
        return cell;
    }

    private static void assertCoveredAfterShutdown(MonthCell cell, Policy policy, int delayTicks) {
        IntStream.range(0, delayTicks).forEach(_ -> cell.tick());
        assertThat(cell.shutDownGateway(policy)).isEmpty();
        cell.skip(MonthCell.SECOND);
        final Holding holding = cell.exchange.account().holding(cell.exchange.listing(0));
        assertThat(holding.positionLots()).isGreaterThanOrEqualTo(StrictExchange.COIN);

        cell.exchange.ticks[0] = 800_00;
        cell.skip(MonthCell.SECOND);
        cell.skip(MonthCell.SECOND);
        assertThat(holding.positionLots())
                .as("bought less sold, which includes fees")
                .isBetween(0L, StrictExchange.COIN / 100);
    }

    @ParameterizedTest
    @CsvSource({
        "BINANCE_SPOT,CANCEL,0",
        "BINANCE_SPOT,KEEP,2",
        "OKX_SPOT,CANCEL,3",
        "BYBIT_SPOT,CANCEL,5",
        "BINANCE_USDM,CANCEL,1"
    })
    void shouldWaitForTheSuccessorOfAMovingBackstop(Venue market, Policy policy, int delayTicks) {
        try (MonthCell cell = withStop(market)) {
            cell.command(new SetStop("0", null, "970"));
            assertCoveredAfterShutdown(cell, policy, delayTicks);
        }
    }

    /** The engine enlarges a backstop only when it is a second old, so for a while no request is in flight. */
    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SWAP"})
    void shouldCoverAnEntryThatFillsMeanwhile(Venue market) {
        try (MonthCell cell = open(market)) {
            for (int entry = 0; entry < 2; entry++) {
                cell.command(
                        PlaceOrder.class,
                        "side=BUY type=MARKET shard=0 quantity=1 bracketStop=950 bracketTakeProfit=1100");
                cell.tick();
                cell.tick();
            }
            assertCoveredAfterShutdown(cell, Policy.CANCEL, 0);
        }
    }

    @Test
    void shouldRestoreTheBackstopThatAnUnsentExitHasCancelled() {
        try (MonthCell cell = withStop(Venue.BINANCE_SPOT)) {
            cell.exchange.ticks[0] = 948_00;
            cell.publishPrices();
            assertCoveredAfterShutdown(cell, Policy.CANCEL, 2);
        }
    }

    @Test
    void shouldFollowATrailingStop() {
        try (MonthCell cell = open(Venue.BINANCE_SPOT)) {
            cell.buy(0, StrictExchange.COIN);
            cell.run(2);
            cell.command(PlaceOrder.class, "side=SELL type=TRAILING_STOP shard=0 quantity=0.999 trailingDistance=5%");
            cell.run(20);
            cell.exchange.ticks[0] = 1_030_00;
            cell.await(5, "a move", () -> cell.positions().getFirst().backstop().state() == BackstopState.MISSING);
            assertCoveredAfterShutdown(cell, Policy.CANCEL, 0);
        }
    }

    @Test
    void shouldNameAPositionWhoseBackstopCannotReturn() {
        try (MonthCell cell = withStop(Venue.BINANCE_SPOT)) {
            cell.command(new SetStop("0", null, "970"));
            cell.exchange.event("delist-in=0", 0);
            assertThat(cell.shutDownGateway(Policy.CANCEL))
                    .singleElement()
                    .asString()
                    .contains("1 position(s) lack their backstop", "XAAUSDT of the operator");
        }
    }

    @Test
    void shouldKeepABackstopThatWouldMoveTooLate() {
        try (MonthCell cell = withStop(Venue.BINANCE_SPOT)) {
            new AccountShutdown(cell.gateway()).keepBackstops();
            cell.command(new SetStop("0", null, "970"));
            assertThat(cell.shutDownGateway(Policy.CANCEL))
                    .singleElement()
                    .asString()
                    .endsWith("(its previous backstop stays)");
            assertThat(cell.exchange.account().holding(cell.exchange.listing(0)).open())
                    .hasSize(1);
        }
    }
}
