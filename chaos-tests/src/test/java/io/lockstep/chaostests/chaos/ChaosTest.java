package io.lockstep.chaostests.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.cell.Harness;
import io.lockstep.chaostests.chaos.containers.ContainerCell.Workload;
import io.lockstep.chaostests.chaos.containers.Images;
import io.lockstep.chaostests.chaos.containers.LoopDisk;
import io.lockstep.chaostests.chaos.faults.FaultKind.Needs;
import io.lockstep.python.Python;
import io.lockstep.services.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What of {@code ./lockstep chaos} needs containers most; faults of processes are in other tests, too. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Tag("slow")
final class ChaosTest {
    private static final Path ROOT = Path.of(System.getProperty("lockstep.root", ".."));

    /** Each fault strikes once all the same. */
    private static final Duration ATTACK = Duration.ZERO;

    private static final long SEED = 1;

    /** What a run leaves that was not good must be looked at. */
    private static final Path CELLS = Path.of("target", "chaos").toAbsolutePath();

    /** Members with loop disks fsync every write. In memory, that does not wait for whatever else uses the machine's disk. */
    private static final Path MEMORY = Path.of("/dev/shm");

    /** The whole reference cell needs two fast cores. The long parts chaos-1 to chaos-4 run it. */
    @Test
    void shouldKeepOrdersAndStopsThroughTheLeadersLossAndPartitions() throws IOException {
        assertNoViolation(Scenario.PARTITION, Workload.SMALL_REFERENCE);
    }

    @Test
    @Tag("long")
    void shouldLoseNothingInPowerCuts() throws IOException {
        assertNoViolation(Scenario.POWER, Workload.REFERENCE);
    }

    private static void assertNoViolation(Scenario scenario, Workload workload) throws IOException {
        assumeTrue(
                Images.isEngineThere(),
                "no Docker engine answers: the tests in containers are left out; .ci/run installs one on Debian");
        assumeTrue(Python.isAvailable(), "the reference cell's bot needs Python with NumPy");
        assumeTrue(
                !scenario.needs(Needs.DISKS) || LoopDisk.arePossible(),
                "disks whose power can be cut take root, a loop device, e2fsprogs and xfsprogs: left out");

        final Path cell = scenario.needs(Needs.DISKS)
                ? Files.createTempDirectory(MEMORY, "chaos-")
                : CELLS.resolve(scenario.word());
        IoUtil.delete(cell.toFile(), true);
        final ChaosOutcome outcome = new ChaosRun(
                        scenario, ATTACK, Images.build(ROOT), new ScenarioRunner(cell, SEED, _ -> {}))
                .withWorkload(workload)
                .withMemberSettings(scenario.needs(Needs.DISKS) ? Harness.BUSY_REFERENCE.deviations("node") : List.of())
                .run();

        assertEquals(List.of(), outcome.violations(), outcome::line);
        assertEquals(scenario.faults().size(), outcome.faultsInAll(), outcome::line);
        assertTrue(outcome.orders() > 0, outcome::line);
        IoUtil.delete(cell.toFile(), true);
    }
}
