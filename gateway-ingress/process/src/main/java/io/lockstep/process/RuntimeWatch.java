package io.lockstep.process;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * Ends a service whose runtime files were deleted, so that its supervisor restarts it. Its open connections would keep working, but it
 * could accept no new one, not even that of {@code kill}.
 */
public final class RuntimeWatch {
    private static final int FAILED = 3;
    private static final long SHUTDOWN_TIMEOUT_SECONDS = 15;
    private static final AtomicBoolean IS_STARTED = new AtomicBoolean();
    private static final Set<RuntimeDirectory> OPEN = ConcurrentHashMap.newKeySet();
    private static volatile boolean isRestarting;

    private RuntimeWatch() {}

    static void add(RuntimeDirectory directory) {
        OPEN.add(directory);
    }

    static void remove(RuntimeDirectory directory) {
        OPEN.remove(directory);
    }

    /** Watches all runtime directories of this JVM, also later ones. */
    public static void start() {
        if (!IS_STARTED.getAndSet(true)) {
            final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("runtime-watch").factory());
            final var _ = thread.scheduleWithFixedDelay(() -> check(thread), 1, 1, TimeUnit.SECONDS);
        }
    }

    /** Whether the current shutdown is such a restart. */
    public static boolean isRestarting() {
        return isRestarting;
    }

    private static void check(ScheduledExecutorService thread) {
        for (final RuntimeDirectory directory : OPEN) {
            final Optional<Path> deleted = directory.deletedFile();
            if (deleted.isPresent() && OPEN.contains(directory) && !isRestarting) {
                isRestarting = true;
                LoggerFactory.getLogger(RuntimeWatch.class)
                        .error(
                                "{} was deleted: exiting, to be restarted. If a logout caused it, run sudo loginctl enable-linger {}",
                                deleted.get(),
                                System.getProperty("user.name"));
                final var _ = thread.schedule(
                        () -> Runtime.getRuntime().halt(FAILED), SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
                Thread.ofPlatform().name("restart").start(() -> System.exit(FAILED));
            }
        }
    }
}
