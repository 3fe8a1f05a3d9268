package io.lockstep.cell.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.cell.ChildOutput;
import io.lockstep.cell.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class DemoCellTest {
    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void shouldTradeALabelledMarketWithinLossLimits(@TempDir Path directory) throws IOException, InterruptedException {
        final String data = directory.resolve("data").toString();
        assertThat(output(DemoMain.class, "--headless", "--for", "7s", "--gateways", "1", "--data-dir", data))
                .contains("paper trading: synthetic market", "tick to order not measured during JVM warm-up")
                .contains("0 duplicate, 0 lost, 0 invented");
        assertThat(output(ArchiveMain.class, "log", "--data-dir", data)).contains("DAILY_LOSS_UNITS", "DRAWDOWN_UNITS");
    }

    private static String output(Class<?> main, String... arguments) throws IOException, InterruptedException {
        return String.join("\n", ChildOutput.of(ChildProcess.command("-Xmx512m", main.getName(), List.of(arguments))));
    }
}
