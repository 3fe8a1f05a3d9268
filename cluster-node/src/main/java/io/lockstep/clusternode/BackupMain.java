package io.lockstep.clusternode;

import io.lockstep.clusternode.backup.Backup;
import io.lockstep.clusternode.backup.CopySource;
import io.lockstep.clusternode.backup.MemberCopy;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import io.lockstep.process.FullDisk;
import io.lockstep.process.RuntimeWatch;
import io.lockstep.process.options.SettingsOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep backup}: copies a member's data once, or follows the cell. */
@Command(
        name = "lockstep backup",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "With --from, copies a member's data once, also while it runs.",
            "With --follow, keeps a live copy of the committed log and the snapshots over the network"
                    + " until it is stopped (SIGTERM, Ctrl-C). It uses the members' settings; the setting backup is"
                    + " its own address.",
            "lockstep replace restores any member of the same cell from either kind of backup."
        },
        footer = {
            "",
            "Exit codes: 0 copied, or stopped on request (143 or 130 by a signal); 1 not copied, and nothing is left of it; 2 wrong options or settings, or the directory does not fit the cell; 3 it stopped because of an error: a restart may help.",
            "More: ops/docs/operations/backup.md"
        })
public final class BackupMain implements Callable<Integer> {
    private static final long ATTEND_EVERY_MS = 250;

    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(names = "--from", paramLabel = "DIR", description = "The member's directory, such as data/node-0.")
    private @Nullable Path from;

    @Option(names = "--follow", description = "Follow the cell over the network.")
    private boolean follow;

    @Option(
            names = "--to",
            required = true,
            paramLabel = "DIR",
            description = "A directory that does not exist yet; with --follow also an empty one, or an earlier backup.")
    @SuppressWarnings("NullAway.Init")
    private Path to;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    public static void main(String[] args) {
        System.exit(new CommandLine(new BackupMain()).execute(args));
    }

    @Override
    public Integer call() {
        if (follow == (from != null)) {
            throw new CommandLine.ParameterException(
                    command.commandLine(), "exactly one of --from DIR and --follow is required");
        }
        if (from != null) {
            return copy(from);
        }
        settings.set("data-dir", to);
        return settings.run((file, all) -> {
            final NodeConfig config = NodeConfig.loadForBackup(file, all);
            if (config.backup() == null) {
                throw new IllegalArgumentException(
                        "--follow needs its own address, such as --set backup=127.0.0.1:20030. Give the members the"
                                + " same setting, so that they retain the log that it needs");
            }
            RuntimeWatch.start();
            return () -> FullDisk.explaining("lockstep backup", () -> List.of(to), () -> follow(config));
        });
    }

    private int copy(Path member) {
        try {
            MemberCopy.make(member, to);
            System.out.println(to + " is a copy of " + member + ". Check it: lockstep archive verify --data-dir " + to);
            return 0;
        } catch (IOException e) {
            return fail(e, 1);
        }
    }

    private int follow(NodeConfig config) {
        final CountDownLatch signal = new CountDownLatch(1);
        try (ShutdownSignalBarrier _ = new ShutdownSignalBarrier(signal::countDown);
                Backup backup = new Backup(config)) {
            while (!signal.await(ATTEND_EVERY_MS, TimeUnit.MILLISECONDS)) {
                backup.attend();
            }
            return 0;
        } catch (IOException e) {
            return fail(e, e instanceof CopySource.Misfit ? 2 : 3);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 3;
        } catch (RuntimeException e) {
            return fail(new IOException("the backup failed: " + e, e), 3);
        }
    }

    private int fail(IOException why, int exitCode) {
        command.commandLine().getErr().println("lockstep backup: " + FileErrors.text(why));
        return exitCode;
    }
}
