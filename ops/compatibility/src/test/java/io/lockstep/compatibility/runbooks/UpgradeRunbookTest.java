package io.lockstep.compatibility.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.chaostests.upgrade.ReleasedBuild;
import io.lockstep.services.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** From the last release's package to this build. {@code -Dlockstep.released=DIR} names a tree in which that release is already built. */
@Tag("slow")
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class UpgradeRunbookTest {
    @Test
    void shouldLoseRepeatAndCancelNoOrder(@TempDir Path directory) throws Exception {
        final String built = System.getProperty("lockstep.released");
        final Runbook page = new Runbook("upgrade");
        try (PackagedCell cell = new PackagedCell(directory)) {
            cell.start(
                    built == null
                            ? ReleasedBuild.of(PackagedCell.ROOT, ReleasedBuild.previous(PackagedCell.ROOT))
                                    .home()
                            : Path.of(built),
                    3);
            final List<Long> resting = List.of(cell.restOrder(0), cell.restOrder(1));
            cell.install(PackagedCell.ROOT, "NEW");
            cell.run(page.command("certify"));
            cell.run(page.command("backup --from"));
            cell.run("mv installed OLD; mv NEW installed");
            assertThat(cell.run(page.command("lockstep upgrade"))).contains("restarted 8 ");
            cell.awaitTrading();
            cell.run(page.command("command upgrade"));
            cell.awaitTrading();
            assertThat(cell.run(page.command("lockstep upgrade"))).contains("up to date");
            assertThat(resting).noneMatch(order -> cell.has("cancelled", order));
            page.assertAllUsedExcept("--kubernetes");

            cell.run("lockstep kill");
            Await.until("the cancellations", () -> resting.stream().allMatch(order -> cell.has("cancelled", order)));
            cell.audit();
        }
    }
}
