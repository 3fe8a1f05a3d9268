package io.lockstep.chaostests.chaos.faults;

import io.lockstep.chaostests.chaos.containers.ContainerCell;
import io.lockstep.chaostests.chaos.containers.ContainerProcess;
import io.lockstep.chaostests.chaos.faults.Fault.Struck;
import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/** Disks that lose their power, are full, slow, fail or lie. */
final class DiskFaults {
    private static final int MIN_DELAY_MILLIS = 20;
    private static final int MAX_DELAY_MILLIS = 400;
    private static final int MAX_FAILING_CALL = 20;

    /** Below the last mark of a small disk, which is a twentieth. */
    private static final int HARDLY_ANY_PERMILLE = 40;

    private DiskFaults() {}

    /** Everything that was not forced is gone, on all of them in the same moment. */
    static Fault powerLoss(ProcessFaults.Choice choice) {
        return (cell, random) -> {
            final List<ContainerProcess> hit = choice.of(cell, random);
            for (ContainerProcess member : hit) {
                cell.disk(member).cutPower();
            }
            hit.parallelStream().forEach(ContainerProcess::kill);
            for (ContainerProcess member : hit) {
                cell.disk(member).restorePower();
                reboot(cell.cell().directory().resolve(member.name()));
            }
            return new Struck("power lost: " + ProcessFaults.names(hit), () -> ProcessFaults.startAll(hit));
        };
    }

    /** A real power failure changes the kernel's boot id. Here the kernel keeps running, so the recorded id is changed instead. */
    private static void reboot(Path member) throws IOException {
        final Path recorded = member.resolve(LogEndMarkers.UNSYNCED);
        if (Files.exists(recorded)) {
            Files.writeString(recorded, "before the power failure");
        }
    }

    /** Nothing more can be written; when there is room again the member goes on, or is started again. */
    static Struck full(ContainerCell cell, SplittableRandom random) throws IOException {
        final ContainerProcess member = Draw.one(cell.members(), random);
        cell.disk(member).fill();
        return new Struck(
                        member.name() + "'s disk is full",
                        () -> cell.disk(member).free())
                .mayEnd(member);
    }

    /** Equal disks fill at the same moment. The cell learns of it through its log, and nobody has a reason to end. */
    static Struck allFull(ContainerCell cell, SplittableRandom random) throws IOException {
        cell.awaitWell();
        cell.await("the cell to report full disks", () -> {
            for (ContainerProcess member : cell.members()) { // again, since members make room as their old log goes
                cell.disk(member).fillButFor(HARDLY_ANY_PERMILLE);
            }
            return StatusPages.ask(cell.cell().address()).values().stream().anyMatch(MemberStatus::areDisksNearlyFull);
        });
        return new Struck("the disks of all members are nearly full", () -> {
            for (ContainerProcess member : cell.members()) {
                cell.disk(member).free();
            }
        });
    }

    /** Each force takes long. */
    static Struck slow(ContainerCell cell, SplittableRandom random) throws IOException {
        final int millis = random.nextInt(MIN_DELAY_MILLIS, MAX_DELAY_MILLIS + 1);
        final ContainerProcess member = Draw.one(cell.members(), random);
        return ForceFaults.inject(member, "delay_enter=" + millis * 1_000, "takes " + millis + " ms for each fsync");
    }

    /** One force fails: what it should have written may be there or not, and no later one makes it good. */
    static Struck failing(ContainerCell cell, SplittableRandom random) throws IOException {
        final ContainerProcess member = Draw.one(cell.members(), random);
        final int call = random.nextInt(1, MAX_FAILING_CALL + 1);
        return ForceFaults.inject(member, "error=EIO:when=" + call, "fails one fsync")
                .mayEnd(member);
    }

    /** A disk that says it has forced, has not, and loses its power. */
    static Struck lying(ContainerCell cell, SplittableRandom random) throws IOException {
        cell.awaitWell();
        final ContainerProcess member = Draw.one(cell.members(), random);
        final Struck lies = ForceFaults.inject(member, "retval=0", "ignores fsync");
        return new Struck(lies.what() + ", and loses power", () -> {
                    final Struck loss = powerLoss((c, r) -> List.of(member)).strike(cell, random);
                    loss.healing().heal();
                })
                .mayEnd(member);
    }
}
