package io.lockstep.chaostests.chaos.faults;

import io.lockstep.chaostests.chaos.containers.ContainerCell;
import io.lockstep.chaostests.chaos.containers.ContainerProcess;
import io.lockstep.chaostests.chaos.containers.HostCommands;
import io.lockstep.chaostests.chaos.faults.Fault.Struck;
import io.lockstep.process.log.StatusPages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/** Members that start on an empty data directory, as after a reboot with an unmounted volume. */
final class VolumeFaults {
    private VolumeFaults() {}

    /** All members restart, and a majority of them without its volume. They must not create a new cell. */
    static Struck majorityUnmounted(ContainerCell cell, SplittableRandom random) throws IOException {
        cell.awaitWell();
        final ContainerProcess survivor = Draw.one(cell.members(), random);
        final List<ContainerProcess> unmounted = cell.members().stream()
                .filter(member -> !member.equals(survivor))
                .toList();
        cell.members().forEach(ContainerProcess::kill);
        for (ContainerProcess member : unmounted) {
            unmount(cell, member);
        }
        survivor.start();
        cell.await(
                survivor.name() + " to start",
                () -> !StatusPages.ask(cell.cell().address()).isEmpty());
        for (ContainerProcess member : unmounted) {
            member.start();
        }
        for (ContainerProcess member : unmounted) {
            awaitRefusal(cell, member);
        }
        return new Struck("all members restart, and only " + survivor.name() + " has its volume", () -> {
            for (ContainerProcess member : unmounted) {
                mount(cell, member);
                member.start();
            }
        });
    }

    /** Waits until a member that was started on an empty directory has exited, and leaves it stopped. */
    static void awaitRefusal(ContainerCell cell, ContainerProcess member) throws IOException {
        cell.await(member.name() + " to refuse its empty directory", () -> !member.isAlive());
        final String output = member.lastWords();
        member.kill();
        if (!output.contains("lockstep replace")) {
            throw new IOException(member.name() + " exited without naming the replace command: " + output);
        }
    }

    private static void unmount(ContainerCell cell, ContainerProcess member) throws IOException {
        if (cell.hasDisks()) {
            cell.disk(member).unmount();
        } else {
            move(directory(cell, member), volume(cell, member));
        }
    }

    private static void mount(ContainerCell cell, ContainerProcess member) throws IOException {
        FileFaults.empty(directory(cell, member));
        if (cell.hasDisks()) {
            cell.disk(member).mount();
        } else {
            move(volume(cell, member), directory(cell, member));
        }
    }

    private static Path directory(ContainerCell cell, ContainerProcess member) {
        return cell.cell().directory().resolve(member.name());
    }

    private static Path volume(ContainerCell cell, ContainerProcess member) {
        return cell.cell().directory().resolve("volume-of-" + member.name());
    }

    /**
     * Moves the content only: the directory itself is mounted into a container. The files are renamed, because a member that finds copies
     * of them halts the cell if it becomes the leader.
     */
    private static void move(Path from, Path to) throws IOException {
        HostCommands.run("mkdir", "-p", to.toString());
        HostCommands.run(
                "find",
                from.toString(),
                "-mindepth",
                "1",
                "-maxdepth",
                "1",
                "-exec",
                "mv",
                "-t",
                to.toString(),
                "{}",
                "+");
    }
}
