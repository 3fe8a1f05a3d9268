package io.lockstep.process;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a process keeps what must not outlive it: Aeron's shared memory and mark files. It has a name of its own, so a successor
 * of a killed process never meets its leftovers, and holds a lock in it. The system takes the lock back when the process dies,
 * however it dies: so others that share the memory, also from other containers, know whose directories are leftovers.
 */
public final class RuntimeDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RuntimeDirectory.class);
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final String PREFIX = "lockstep-";

    /** With the process's number and its role: people keep data in directories that begin like this, too. */
    private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9]+-[a-z].*");

    private static final String LOCK = "lock";
    private static final int TRIES = 100;

    /** A member's buffers take a quarter of it; containers have 64 MB where nothing else is said. */
    private static final long ENOUGH = 256 << 20;

    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    /** Of this process: whoever opens and closes a file gives back its own locks on it. */
    private static final Set<Path> OWN = ConcurrentHashMap.newKeySet();

    /** The files that new connections and {@code kill} need. Once created, these stay until the directory is closed. */
    private static final List<String> LASTING =
            List.of(LOCK, GatewayAnnouncement.FILE, "aeron/cnc.dat", "aeron/publications", "aeron/images");

    private final Set<String> created = new HashSet<>(Set.of(LOCK));
    private final Path path;
    private final FileChannel lock;

    /**
     * Makes it, for this user only.
     *
     * @param role for people who look there, "node-0" say
     */
    public RuntimeDirectory(String role) {
        this(choose(SHARED_MEMORY, Path.of(System.getProperty("java.io.tmpdir")), ENOUGH), role);
        RuntimeWatch.add(this);
    }

    RuntimeDirectory(Path parent, String role) {
        removeLeftovers(parent);
        final String name = PREFIX + ProcessHandle.current().pid() + "-" + role;
        try {
            // Nobody sees it under its name before it is locked.
            final Path made = Files.createTempDirectory(parent, "new-" + PREFIX, OWNER_ONLY);
            lock = FileChannel.open(made.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            lock.lock();
            path = moveToFreeName(made, parent.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** This process may have the role twice, and one in another container may have the same number and the same role. */
    private static Path moveToFreeName(Path made, Path wanted) throws IOException {
        for (int i = 1; ; i++) {
            final Path path = i == 1 ? wanted : wanted.resolveSibling(wanted.getFileName() + "." + i);
            if (!OWN.add(path)) {
                continue;
            }
            try {
                return Files.move(made, path, StandardCopyOption.ATOMIC_MOVE);
            } catch (FileSystemException e) {
                OWN.remove(path);
                if (i >= TRIES) {
                    throw e;
                }
            }
        }
    }

    /** The directories in which processes of this machine may have their runtime directories. */
    public static List<Path> parents() {

        return Stream.of(SHARED_MEMORY, Path.of(System.getProperty("java.io.tmpdir")))
                .distinct()
                .filter(Files::isDirectory)
                .toList();
    }

    /** Whether a runtime directory belongs to the user of this process, who need not have a name. */
    public static boolean isOfThisUser(Path directory) throws IOException {
        final Path probe = Files.createTempFile(directory.toAbsolutePath().getParent(), "owner-", null);
        try {
            return Files.getOwner(probe).equals(Files.getOwner(directory));
        } finally {
            Files.delete(probe);
        }
    }

    /** Whether the process of a runtime directory is known to have died. Synchronized, because two threads of a JVM cannot try one lock. */
    public static synchronized boolean isAbandoned(Path directory) {
        if (OWN.contains(directory)) {
            return false;
        }
        try (FileChannel file = FileChannel.open(directory.resolve(LOCK), StandardOpenOption.WRITE);
                FileLock lock = file.tryLock()) {
            return lock != null;
        } catch (IOException _) {
            return false;
        }
    }

    /** A file or directory in it. */
    public File file(String name) {
        return path.resolve(name).toFile();
    }

    public Path path() {
        return path;
    }

    /** A lasting file that existed at an earlier call, and is gone. For one thread. */
    Optional<Path> deletedFile() {
        for (final String name : LASTING) {
            if (!Files.notExists(path.resolve(name))) {
                created.add(name);
            } else if (created.contains(name)) {
                return Optional.of(path.resolve(name));
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        RuntimeWatch.remove(this);
        IoUtil.delete(path.toFile(), true); // locked, so that it is not another's meanwhile
        CloseHelper.quietClose(lock);
        OWN.remove(path);
    }

    /** Memory, unless there is too little of it and more on the disk. */
    static Path choose(Path memory, Path disk, long enough) {
        if (!Files.isWritable(memory)) {
            return disk;
        }
        final long free = memory.toFile().getUsableSpace();
        if (free >= enough || !Files.isWritable(disk) || free >= disk.toFile().getUsableSpace()) {
            return memory;
        }
        LOG.warn(
                "{} has only {} MB left: Aeron's buffers are kept in {}, which is slower. Give it {} MB for each"
                        + " process, a container with --shm-size",
                memory,
                free >> 20,
                disk,
                enough >> 20);
        return disk;
    }

    /** Synchronised, because two threads of one JVM cannot both try to lock a file. */
    private static synchronized void removeLeftovers(Path parent) {
        try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (Path leftover : leftovers) {
                if (!OWN.contains(leftover)
                        && NAME.matcher(leftover.getFileName().toString()).matches()) {
                    removeIfAbandoned(leftover);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One without a lock is an older build's, of which nobody can say from here whether it lives. */
    private static synchronized void removeIfAbandoned(Path directory) {
        try (FileChannel file = FileChannel.open(directory.resolve(LOCK), StandardOpenOption.WRITE);
                FileLock lock = file.tryLock()) {
            if (lock != null) {
                IoUtil.delete(directory.toFile(), true);
            }
        } catch (IOException _) {
            // another user's, or gone already
        }
    }
}
