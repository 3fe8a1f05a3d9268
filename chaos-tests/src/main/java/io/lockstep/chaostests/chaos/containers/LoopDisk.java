package io.lockstep.chaostests.chaos.containers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.IoUtil;

/**
 * A disk of a process's own: a file system in a file, mounted over a directory. Its power can be cut, after which it has what
 * was forced and nothing else; and it can be full. Needs root, mkfs.ext4 and xfs_io (which speaks to ext4, too).
 */
public final class LoopDisk implements AutoCloseable {
    /** An archive wants room for a segment and more before it begins to write. */
    private static final int USUAL_GB = 1;

    private static final int ATTEMPTS = 50;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final String FILLER = "filler";
    private static final long FULL_BELOW = 1 << 16;

    private final Path image;
    private final Path directory;
    private OptionalLong cutNs = OptionalLong.empty();

    public LoopDisk(Path image, Path directory) throws IOException {
        this(image, directory, USUAL_GB);
    }

    /** Makes it and mounts it; it takes no more of the machine's disk than is written. */
    public LoopDisk(Path image, Path directory, int gigabytes) throws IOException {
        this.image = image;
        this.directory = directory;
        Files.createDirectories(directory);
        HostCommands.run("truncate", "-s", gigabytes + "G", image.toString());
        HostCommands.run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
        mount();
    }

    /** Whether this machine and this user can have such disks, and cut their power. */
    public static boolean arePossible() {
        return canBeFilled() && works("command -v xfs_io");
    }

    /** Whether this machine and this user can have such disks: makes one, since containers may forbid what there are tools for. */
    public static boolean canBeFilled() {
        if (!works("test $(id -u) = 0 && test -e /dev/loop-control && command -v mkfs.ext4")) {
            return false;
        }
        try {
            final Path trial = Files.createTempDirectory("lockstep-disk-");
            try (LoopDisk disk = new LoopDisk(trial.resolve("image"), trial.resolve("disk"))) {
                return Files.isDirectory(disk.directory);
            } finally {
                IoUtil.delete(trial.toFile(), true);
            }
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean works(String condition) {
        try {
            HostCommands.run("sh", "-c", condition);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    public void mount() throws IOException {
        HostCommands.run("mount", "-o", "loop", image.toString(), directory.toString());
    }

    /** Whoever used it has just ended, and the kernel may not know yet. */
    public void unmount() throws IOException {
        retry(() -> HostCommands.run("umount", directory.toString()));
        retry(() -> {
            final String device = HostCommands.run("losetup", "--associated", image.toString());
            if (!device.isEmpty()) {
                throw new IOException("another mount still holds the disk: " + device);
            }
        });
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    /** What cannot be done yet is tried again for five seconds. */
    private static void retry(Step step) throws IOException {
        for (int i = 1; ; i++) {
            try {
                step.run();
                return;
            } catch (IOException e) {
                if (i == ATTEMPTS) {
                    throw e;
                }
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    /** Nothing reaches it any more. Whoever uses it must be killed then. */
    public void cutPower() throws IOException {
        HostCommands.run("xfs_io", "-x", "-c", "shutdown", directory.toString());
        cutNs = OptionalLong.of(System.nanoTime());
    }

    /** The time since the last power cut, if there was one. */
    public OptionalLong sinceCutNs() {
        return cutNs.stream().map(ns -> System.nanoTime() - ns).findFirst();
    }

    /** The power is back: it has what was forced. */
    public void restorePower() throws IOException {
        unmount();
        mount();
    }

    /** Takes what is free, until next to nothing is left. */
    public void fill() throws IOException {
        fill(0);
    }

    /** Leaves so many thousandths of it free. */
    public void fillButFor(int permille) throws IOException {
        fill(directory.toFile().getTotalSpace() / 1_000 * permille);
    }

    /**
     * Takes what is free but for some bytes, half by half: its owner goes on writing meanwhile, and the file system needs some itself
     * to keep account of what is taken. May be called again, to leave less.
     */
    public void fill(long left) throws IOException {
        final Path filler = directory.resolve(FILLER);
        for (int i = 0; i < ATTEMPTS; i++) {
            final long free = directory.toFile().getUsableSpace();
            if (free < left + FULL_BELOW) {
                return;
            }
            final long taken = Files.exists(filler) ? Files.size(filler) : 0;
            final long more = Math.min(free / 2, free - left);
            HostCommands.tryTo("fallocate", "-o", Long.toString(taken), "-l", Long.toString(more), filler.toString());
        }
        throw new IOException("cannot fill the test disk at " + directory);
    }

    /** Gives back what {@link #fill} took. */
    public void free() throws IOException {
        Files.deleteIfExists(directory.resolve(FILLER));
    }

    /** Unmounts it, and leaves what was on it in the directory. */
    public void keep() {
        final String copy = directory + ".copy";
        HostCommands.tryTo("cp", "-a", "--sparse=always", directory.toString(), copy);
        close();
        HostCommands.tryTo("rmdir", directory.toString());
        HostCommands.tryTo("mv", copy, directory.toString());
    }

    /** Unmounts it, however it is. */
    @Override
    public void close() {
        HostCommands.tryTo("umount", "-l", directory.toString());
        HostCommands.tryTo("rm", "-f", image.toString());
    }
}
