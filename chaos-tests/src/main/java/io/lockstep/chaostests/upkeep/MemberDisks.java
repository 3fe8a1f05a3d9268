package io.lockstep.chaostests.upkeep;

import io.lockstep.cell.Cell;
import io.lockstep.chaostests.chaos.containers.HostCommands;
import io.lockstep.chaostests.chaos.containers.LoopDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.IoUtil;

/**
 * Where the members of a cell keep their data: each in a directory on a small disk of its own, which can be filled. Where this machine
 * gives us no such disks they are plain directories. The cell finds them through links.
 */
final class MemberDisks implements AutoCloseable {
    private static final int SIZE_GB = 2;

    private final Path cell;
    private final List<LoopDisk> disks = new ArrayList<>();
    private final Thread hook = new Thread(this::unmount, "unmount");

    /** @param cell its directory; what members of an earlier run left there comes to the new disks */
    MemberDisks(Path cell, boolean areOwn) throws IOException {
        this.cell = cell;
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            for (int id = 0; id < Cell.MEMBERS; id++) {
                if (areOwn) {
                    mount(id);
                }
                Files.createDirectories(data(id));
                if (!Files.isSymbolicLink(link(id))) {
                    Files.createSymbolicLink(link(id), cell.relativize(data(id)));
                }
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Whether an earlier run has left a cell there. */
    static boolean areIn(Path cell) {
        return Files.isDirectory(cell.resolve("disk-0"));
    }

    private void mount(int id) throws IOException {
        final Path earlier = cell.resolve("disk-" + id + ".earlier");
        final boolean isThere = Files.exists(disk(id));
        if (isThere) {
            Files.move(disk(id), earlier);
        }
        disks.add(new LoopDisk(cell.resolve("disk-" + id + ".image"), disk(id), SIZE_GB));
        if (isThere) {
            HostCommands.run("cp", "-a", earlier + "/.", disk(id).toString());
            HostCommands.run("rm", "-rf", earlier.toString());
        }
    }

    private Path disk(int id) {
        return cell.resolve("disk-" + id);
    }

    /** Where a member's data is, by its real name. */
    Path data(int id) {
        return disk(id).resolve("node-" + id);
    }

    private Path link(int id) {
        return cell.resolve("node-" + id);
    }

    /** Where the members go on to bring their old log. */
    Set<Path> coldCopies() throws IOException {
        final Set<Path> copies = new HashSet<>();
        for (int id = 0; id < Cell.MEMBERS; id++) {
            final Path place = data(id).resolve("cold");
            if (Files.exists(place)) {
                copies.add(Path.of(Files.readString(place).strip()));
            }
        }
        return copies;
    }

    /** Nothing of a member is left but its empty directory; the disk under it is good. */
    void lose(int id) throws IOException {
        IoUtil.delete(data(id).toFile(), false);
        Files.createDirectory(data(id));
    }

    /** Leaves so many thousandths of each disk free. */
    void fill(int permille) throws IOException {
        for (LoopDisk disk : disks) {
            disk.fillButFor(permille);
        }
    }

    /** There is room again. */
    void free() throws IOException {
        for (LoopDisk disk : disks) {
            disk.free();
        }
    }

    /** What was on the disks stays in the cell's directory. */
    void keep() {
        disks.forEach(LoopDisk::keep);
        disks.clear();
    }

    private void unmount() {
        disks.forEach(LoopDisk::close);
    }

    @Override
    public void close() {
        unmount();
        disks.clear();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // the hook runs already
        }
    }
}
