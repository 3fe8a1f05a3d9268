package io.lockstep.cell.firm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.cell.Place;
import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.doctor.DoctorMain;
import io.lockstep.firmrisk.budget.FirmStatus;
import io.lockstep.gatewayingress.command.CommandMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
final class FirmLimitsTest {
    @Test
    void shouldApplyFirmLimitsWithoutARestart(@TempDir Path directory) throws IOException {
        final List<String> settings =
                List.of("deployment.edge = \"\"", "venue.speed = 0.2", "risk.limits.assets.BTC = 5000");
        try (LocalFirm firm = new LocalFirm(directory, List.of(Place.LOOPBACK, Place.LOOPBACK), settings, _ -> {})) {
            firm.start();
            awaitBudget(firm, granted -> granted > 3_000);
            append(firm.file(), "risk.limits.assets { BTC = 3000, ADA = 0 }");
            assertThat(firm.command("apply", "--dry-run")).contains("risk-1: to change: firm limit BTC: 5000 → 3000");
            assertThat(firm.command("apply"))
                    .contains("risk-1: applied: firm limit BTC", "risk-2: applied: firm limit ADA: none → 0");
            awaitBudget(firm, granted -> granted > 0 && granted <= 3_000);
            assertThat(firm.command("apply")).doesNotContain("firm limit");
            assertThat(Cli.run(new DoctorMain(), "--config=" + firm.file()).output())
                    .contains("the running processes have these settings")
                    .doesNotContain("other settings");

            final Path elsewhere =
                    append(Files.copy(firm.file(), directory.resolve("copy.conf")), "risk.limits.assets.BTC = 9000");
            assertThat(Cli.run(new CommandMain(), "--config=" + elsewhere, "apply")
                            .expect(1))
                    .contains("Copy the file to its machine");
            append(firm.file(), "risk.limits.assets.BTC = -1");
            firm.process("risk-2").kill();
            assertThatThrownBy(() -> firm.command("apply"))
                    .hasMessageContainingAll(
                            "risk-1 keeps its firm limits: limits.assets.BTC must be",
                            "warning: risk-2 does not respond");
        }
    }

    private static Path append(Path file, String line) throws IOException {
        return Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
    }

    private static void awaitBudget(LocalFirm firm, Predicate<Double> isExpected) throws IOException {
        firm.await(
                "the budget for BTC",
                () -> firm.risk().filter(FirmStatus::active).stream()
                        .flatMap(status -> status.limits().stream())
                        .anyMatch(limit ->
                                limit.name().equals("BTC") && isExpected.test(Double.parseDouble(limit.granted()))));
    }
}
