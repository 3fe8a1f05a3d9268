package io.lockstep.edge;

import static io.lockstep.edge.StopCommandsTest.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.commands.SetTradingState;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.Confirmation;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SingleOperatorTest {
    private static final long TIMEOUT_NS = 1_000_000_000;
    private static final SetTradingState RESUME = new SetTradingState(TradingState.ACTIVE, null, null, null);

    private final PlayDesk desk = new PlayDesk(new PlayCell(
            1_700_000_000_000_000_000L,
            1,
            CellConfig.load(null, List.of("single-operator=true", "daily-loss=100", "resume-next-day=yes"))));

    SingleOperatorTest() throws IOException {}

    @Test
    void shouldResumeOnlyAfterAConfirmation() throws IOException {
        final Commands declining = new Commands(desk, TIMEOUT_NS, new Confirmation(_ -> Confirmation.Answer.NO));
        declining.halt();
        assertThatThrownBy(() -> declining.execute(RESUME)).hasMessageContaining("not confirmed");
        assertThat(command(desk, 0, "show")).contains("everything: HALTED", "pending approvals: none");

        assertThatThrownBy(() -> new Commands(desk, TIMEOUT_NS).execute(RESUME))
                .hasMessageContaining("lockstep command approve 2");
        command(desk, 0, "approve", "2");
        assertThat(command(desk, 0, "show")).contains("halts: none");

        declining.halt();
        assertThat(command(desk, 0, "unkill", "--yes")).contains("trading is ACTIVE");
    }

    @Test
    void shouldReportAPermissionWhoseLineWasDeleted(@TempDir Path folder) throws IOException {
        final Path file = Files.writeString(folder.resolve("cell.conf"), "cell.single-operator = true");
        assertThat(command(desk, 0, "--cell", file.toString(), "apply"))
                .contains("cell.resume-next-day is not in the file, but stays on")
                .doesNotContain("single-operator", "resting-entries");
    }

    @Test
    void shouldLoosenSeveralLimitsWithOneCommand(@TempDir Path folder) throws IOException {
        final Path file = Files.writeString(
                folder.resolve("cell.conf"), "cell { daily-loss = 200, max-exposure = 9000, btc.max-orders = 77 }");
        command(desk, 0, "--cell", file.toString(), "apply", "--yes");
        assertThat(command(desk, 0, "show"))
                .containsPattern("daily-loss +200")
                .containsPattern("max-exposure +9000")
                .containsPattern("max-orders +77")
                .contains("pending approvals: none");
    }

    @Test
    void shouldNeedASecondPersonToReturnToTheMode() {
        command(desk, 0, "limit", "SINGLE_OPERATOR", "0");
        assertThat(command(desk, 1, "--yes", "limit", "SINGLE_OPERATOR", "1")).contains("second person");
        assertThat(command(desk, 1, "approve", "1")).contains("SAME_PERSON");
    }
}
