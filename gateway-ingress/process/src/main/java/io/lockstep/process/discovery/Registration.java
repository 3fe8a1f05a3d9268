package io.lockstep.process.discovery;

import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a process registered, on a daemon thread that shares nothing with the process's work. After any failure it opens a new session,
 * which covers an outage, an expired session and a ZooKeeper that has lost its data.
 */
public final class Registration implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Registration.class);
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);
    private static final int CHECKS_PER_SESSION_TIMEOUT = 5;

    private final String servers;
    private final String cell;
    private final Duration sessionTimeout;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;
    private volatile boolean isRegistered;

    /** @param process is called on the registration's thread, because it can resolve host names */
    Registration(String servers, String cell, Supplier<RegisteredProcess> process, Duration sessionTimeout) {
        this.servers = servers;
        this.cell = cell;
        this.sessionTimeout = sessionTimeout;
        thread = Thread.ofPlatform().name("registration").daemon().start(() -> run(process));
    }

    /**
     * Registers a process while it runs, if its settings file is a deployment with ZooKeeper servers.
     *
     * @param overrides the process's {@code --set} options
     * @param process runs it to its exit code
     */
    public static IntSupplier during(
            ServiceKind kind, @Nullable Path file, List<String> overrides, IntSupplier process) {
        final Path deploymentFile = SettingsFile.ifDeployment(file);
        final Deployment deployment = deploymentFile == null ? null : Deployment.load(deploymentFile);
        if (deployment == null || deployment.zookeeper().isEmpty()) {
            return process;
        }
        return () -> {
            try (Registration registration = new Registration(
                    deployment.zookeeper(),
                    deployment.name(),
                    () -> kind.describe(deployment, overrides),
                    SESSION_TIMEOUT)) {
                // After a signal, the JVM exits as soon as the process has stopped, possibly before this block ends.
                Runtime.getRuntime().addShutdownHook(new Thread(registration::close, "deregistration"));
                return process.getAsInt();
            }
        };
    }

    private void run(Supplier<RegisteredProcess> description) {
        try {
            keepRegistered(description.get());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("service discovery is off until this process is restarted: {}", e.getMessage(), e);
        }
    }

    private void keepRegistered(RegisteredProcess process) throws InterruptedException {
        boolean isOutageLogged = false;
        do {
            try (Registry registry = Registry.connect(servers, sessionTimeout)) {
                while (closed.getCount() > 0) {
                    if (!isRegistered || !registry.contains(cell, process)) {
                        registry.register(cell, process);
                        isRegistered = true;
                        isOutageLogged = false;
                        LOG.info("registered {} of cell {} at ZooKeeper", process.name(), cell);
                    }
                    awaitNextCheck();
                }
            } catch (IOException e) {
                isRegistered = false;
                if (!isOutageLogged) {
                    isOutageLogged = true;
                    LOG.warn(
                            "{} is not registered for service discovery, and keeps trying: {}",
                            process.name(),
                            e.getMessage());
                }
            }
        } while (awaitNextCheck());
    }

    /** @return false if the registration was closed */
    private boolean awaitNextCheck() throws InterruptedException {
        return !closed.await(sessionTimeout.toMillis() / CHECKS_PER_SESSION_TIMEOUT, TimeUnit.MILLISECONDS);
    }

    /** Removes the entry. If that takes more than half a second, the entry is left to expire with its session. */
    @Override
    public void close() {
        final boolean isFirstCall = closed.getCount() > 0;
        closed.countDown();
        try {
            if (isFirstCall && isRegistered) {
                thread.join(CLOSE_TIMEOUT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
