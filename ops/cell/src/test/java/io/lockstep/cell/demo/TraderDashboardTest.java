package io.lockstep.cell.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.cell.Harness;
import io.lockstep.services.Chromium;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A trader's tasks in a real browser with a real cell, on a laptop and on a phone. */
@Tag("slow")
@Tag("long")
final class TraderDashboardTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldServeATraderOnALaptopAndOnAPhone() throws IOException {
        final String program = Chromium.find();
        assumeTrue(program != null, "there is no chromium on the PATH");

        try (DemoRun run = new DemoRun(Dashboard.demoOptions(directory), Harness.LOCAL);
                Chromium browser = new Chromium(String.valueOf(program))) {
            final Dashboard you = new Dashboard(browser.open(run.status().dashboard()), run::poll);
            you.await("document.querySelector('section[aria-label=\"Latest fills\"] tbody tr')");

            you.awaitText("synthetic market");
            you.await(
                    "fetch('/v1/volumes/1?length=5s').then((r) => r.json()).then((r) => r.data.some((bar) => Number(bar[1]) > 0))");
            run.poll();
            assertThat(run.status().events())
                    .as("a new link after the first was used")
                    .anyMatch(event -> event.endsWith(run.status().dashboard()));
            final TraderTasks laptop = new TraderTasks(you, 1280, 800);
            laptop.shouldHoldRowsUnderThePointer();
            laptop.shouldChartTheValuesOfAStrategy();
            laptop.stopStrategies();
            for (final int[] size : new int[][] {{1280, 800}, {390, 844}}) {
                final TraderTasks tasks = new TraderTasks(you, size[0], size[1]);
                tasks.shouldSendOneOrderForADoubleClick();
                tasks.shouldCloseThePosition();
                tasks.shouldReportAnOrderThatTheVenueDoesNotFill();
                tasks.shouldManageATrade();
                tasks.shouldShowAndAmendAStop();
                tasks.shouldPlaceABracketAndCancelAll();
                tasks.shouldFilterAndExportTheHistory();
                tasks.shouldAddALimit();
                tasks.shouldEditADurationWithItsUnit();
                tasks.shouldCreateAndRevokeAKey();
                tasks.shouldSignInWithASecondFactor();
            }
            new TraderTasks(you, 1280, 800).shouldConfirmAHaltAndShowItEverywhere();
            assertThat(you.obstacles()).isEmpty();
        }
    }
}
