package io.lockstep.edge;

import static io.lockstep.edge.StopCommandsTest.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A halt has the same effect as one input, and as the several inputs of an older cell. */
final class HaltTest {
    /** With a position, its stop, and the quotes of the market makers. */
    private static PlayCell cell(int level) throws IOException {
        final CellConfig config = CellConfig.load(null, level < 9 ? List.of() : List.of("single-operator=true"));
        final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 1, config, _ -> {}, level);
        for (final String order : List.of("BUY 0.01", "SELL 0.01 --stop 1000 --reduce-only")) {
            run(cell);
            command(new PlayDesk(cell), 0, ("submit --shard 1 " + order).split(" "));
        }
        return cell;
    }

    private static void run(PlayCell cell) {
        for (int i = 0; i < 10; i++) {
            cell.tick(cell.nowNs() + 50_000_000);
        }
    }

    /** Counts neither the stop, nor the order with which a market maker offers its position. */
    private static int openEntries(PlayCell cell) {
        run(cell);
        return cell.ask(host -> {
            final SyntheticOrders orders = host.state().orders();
            int count = 0;
            for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
                final long lots = order.shard().position().lots();
                count += !order.isArmed() && order.leavesLots() > (order.side() == Side.SELL ? lots : -lots) ? 1 : 0;
            }
            return count;
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 10})
    void shouldHaltAndResumeFromTheCommandLine(int level) throws IOException {
        final PlayCell cell = cell(level);
        final PlayDesk desk = new PlayDesk(cell);
        assertThat(openEntries(cell)).isPositive();
        assertThat(command(desk, 0, "halt"))
                .contains("stop 1000 ARMED", "everything: REDUCING", "to resume: lockstep resume");
        assertThat(openEntries(cell)).isZero();
        assertThat(command(desk, 0, "resume", "--yes")).contains("trading is ACTIVE");

        new Commands(desk, 1_000_000_000).halt();
        assertThat(command(desk, 0, "halt", "--yes")).contains("stop 1000 KILLED", "everything: HALTED");
        assertThat(command(desk, 0, "show")).contains("pending approvals: none");
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 9, 10})
    void shouldHaltThroughTheApi(int level) throws IOException, InterruptedException {
        final PlayCell cell = cell(level);
        try (Edge edge = PlayMain.edge(cell, 0);
                Browser user = new Browser(edge.linkFor("operator"))) {
            assertThat(user.send("POST", "/v1/entry-halts", "{}").body())
                    .contains("done", "ARMED")
                    .doesNotContain("already halted");
            assertThat(openEntries(cell)).isZero();

            user.send("POST", "/v1/kills", "{}");
            for (int i = 0; i < 2; i++) {
                assertThat(user.send("POST", "/v1/entry-halts", "{}", "Idempotency-Key", "same")
                                .body())
                        .contains("done", "already halted", "KILLED");
            }
            assertThat(user.get("/v1/changes").body()).contains("\"data\":[]");
        }
    }

    @Test
    void shouldChangeNothingInACellThatCannotKeepStops() throws IOException {
        final PlayDesk desk = new PlayDesk(cell(7));
        assertThat(command(desk, 1, "halt")).contains("nothing was halted", "lockstep kill");
        assertThat(command(desk, 0, "show")).contains("halts: none");
    }
}
