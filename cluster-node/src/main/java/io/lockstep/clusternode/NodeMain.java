package io.lockstep.clusternode;

import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.backup.MemberReplacement;
import io.lockstep.clusternode.config.ClockCheck;
import io.lockstep.clusternode.peers.EmptyMemberException;
import io.lockstep.clusternode.repair.StartCheck;
import io.lockstep.clusternode.storage.AppliedEntry;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import io.lockstep.process.discovery.ServiceKind;
import io.lockstep.process.options.SettingsOptions;
import io.lockstep.statemachine.wire.CorruptSnapshotException;
import io.lockstep.statemachine.wire.DivergenceException;
import io.lockstep.strategies.MissingStrategyError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep node}: runs one member until it is told to stop. */
@Command(
        name = "lockstep node",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Runs a member of the cluster until it is stopped (SIGTERM, Ctrl-C).",
        footer = {
            "",
            "Exit codes: 0 stopped on request (143 or 130 by a signal), 2 invalid settings, 3 stopped by"
                    + " an error (see the log).",
            "All settings with their defaults: ops/config/node.conf"
        })
public final class NodeMain implements Callable<Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMain.class);
    private static final Duration REPLACEMENT_TIMEOUT = Duration.ofSeconds(60);

    /** An engine in an endless loop, or a thread in a hung fsync, never stops. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(
            names = "--id",
            paramLabel = "N",
            description = "This member's number: 0, 1 or 2 (default: the deployment's member on this machine, else 0).")
    private @Nullable Integer id;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory for its log and snapshots; same as --set data-dir=DIR (default: data/node-N).")
    private @Nullable Path dataDir;

    @Option(
            names = "--replace-if-empty",
            description = "If the member has lost its data, first fetch a verified copy from the other members, as"
                    + " replace --fetch does. Use it only where a volume cannot be left unmounted, as on Kubernetes.")
    private boolean replacesIfEmpty;

    @Option(
            names = "--accept-log-loss",
            description =
                    "For a cell of one member whose log is damaged: truncate the log at the damage, and keep the rest in"
                            + " separate files. The cell starts halted, with the cause LOG_LOSS.")
    private boolean acceptsLogLoss;

    private final CountDownLatch closed = new CountDownLatch(1);

    public static void main(String[] args) {
        System.exit(new CommandLine(new NodeMain()).execute(args));
    }

    @Override
    public Integer call() {
        settings.set("id", id);
        settings.set("data-dir", dataDir);
        return settings.runRegistered(ServiceKind.MEMBER, (file, all) -> {
            final NodeConfig config = NodeConfig.load(file, all);
            if (acceptsLogLoss && config.members().count() > 1) {
                throw new IllegalArgumentException("--accept-log-loss requires a cell of one member, but this one has "
                        + config.members().count() + ": use lockstep replace");
            }
            return () -> hasRightClock(file, all, config) ? run(config) : 3;
        });
    }

    private static boolean hasRightClock(@Nullable Path file, List<String> all, NodeConfig config) {
        try {
            if (file != null) {
                ClockCheck.verify(file, all, AppliedEntry.read(config.dataDir()).timeNs());
            }
            return true;
        } catch (IOException e) {
            System.err.println("lockstep node: " + FileErrors.text(e));
            return false;
        }
    }

    private Member start(NodeConfig config, NodeEnvironment environment) throws IOException {
        try {
            return new Member(config, environment);
        } catch (DamagedDataException e) {
            if (environment.isStopping()) {
                throw e;
            } else if (acceptsLogLoss) {
                try (DataDirectory data = new DataDirectory(config.dataDir())) {
                    new StartCheck(config, data).acceptLoss();
                }
            } else {
                new MemberReplacement(config, REPLACEMENT_TIMEOUT, LOG::warn).afterDamage(e);
            }
            return new Member(config, environment);
        } catch (EmptyMemberException e) {
            if (!replacesIfEmpty) {
                throw e;
            }
            LOG.warn("the data directory {} is empty: fetching a copy from the other members", config.dataDir());
            new MemberReplacement(config, REPLACEMENT_TIMEOUT, LOG::info).carryOut(null, true);
            return new Member(config, environment);
        }
    }

    private int run(NodeConfig config) {
        final AtomicBoolean isStopping = new AtomicBoolean();
        final NodeEnvironment environment = new NodeEnvironment() {
            @Override
            public boolean isStopping() {
                return isStopping.get();
            }
        };
        try (ShutdownSignalBarrier barrier = new ShutdownSignalBarrier(() -> isStopping.set(true));
                Member member = start(config, environment)) {
            final Thread watch = new Thread(() -> signalWhenStopped(member, barrier), "member-watch");
            watch.setDaemon(true);
            watch.start();
            barrier.await();
            return member.failure() == null && !member.awaitStop(0) ? 0 : 3;
        } catch (IOException e) {
            System.err.println("lockstep node: " + FileErrors.text(e));
            return 3;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 3;
        } catch (RuntimeException e) {
            LOG.error("the member cannot start", e);
            return 3;
        } finally {
            closed.countDown();
        }
    }

    /** A stack trace helps only where nobody expected the error. */
    private static void sayWhy(@Nullable Throwable failure) {
        switch (failure) {
            case null -> LOG.error("the member stopped: see the messages above");
            case MissingStrategyError e -> LOG.error("the member stopped: {}", e.getMessage());
            case DivergenceException e -> LOG.error("the member stopped: {}", e.getMessage());
            case CorruptSnapshotException e ->
                LOG.error("the member stopped: {}. See ops/runbooks/damaged-log.md", e.getMessage());
            default -> LOG.error("the member stopped because of an error", failure);
        }
    }

    private void signalWhenStopped(Member member, ShutdownSignalBarrier barrier) {
        try {
            if (member.awaitStop(TimeUnit.DAYS.toNanos(36_500))) {
                sayWhy(member.failure());
                member.state().entryMarker().failure().ifPresent(failure -> LOG.error("it stopped in {}", failure));
                barrier.signalAll();
                if (!closed.await(SHUTDOWN_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                    LOG.error("a thread did not stop within {} s: exiting without it", SHUTDOWN_TIMEOUT.toSeconds());
                    Runtime.getRuntime().halt(3);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
