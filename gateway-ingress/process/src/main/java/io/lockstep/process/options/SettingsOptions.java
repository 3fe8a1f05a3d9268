package io.lockstep.process.options;

import io.lockstep.process.FullDisk;
import io.lockstep.process.NotThereYetException;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.RuntimeWatch;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.deployment.RunningDeployment;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.discovery.Registration;
import io.lockstep.process.discovery.ServiceKind;
import io.lockstep.process.status.ProcessInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options {@code --config} and {@code --set} of every process. */
public final class SettingsOptions {
    /** Makes a process ready to run. */
    @FunctionalInterface
    public interface Preparation {
        /**
         * Reads the settings; whatever this throws says what is wrong with them.
         *
         * @param file the user's; null is none
         * @param settings each {@code path=value}; the last of a path counts
         * @return runs the process to its exit code
         */
        IntSupplier prepare(@Nullable Path file, List<String> settings);
    }

    private static final int WRONG_SETTINGS = 2;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "The deployment file (default: lockstep.conf), or a file with the settings that differ from the defaults.")
    private @Nullable Path file;

    @Option(names = "--set", paramLabel = "PATH=VALUE", description = "Changes one setting; may be repeated.")
    private List<String> settings = new ArrayList<>();

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /** Overrides a setting with the value of its own option, unless that is null. */
    public void set(String path, @Nullable Object value) {
        if (value != null) {
            add(path + "=" + value);
        }
    }

    /** Overrides a setting: {@code path=value}. */
    public void add(String setting) {
        settings.add(setting);
    }

    /** @return the process's exit code; 2 after printing why the settings are invalid */
    public int run(Preparation preparation) {
        cacheHostNamesBriefly();
        final IntSupplier process;
        try {
            final Path chosen = Project.settingsFile(file);
            if (chosen != null && Files.isReadable(FirmFile.withoutCell(chosen))) {
                inspect(chosen);
            }
            process = preparation.prepare(chosen, settings);
        } catch (RuntimeException e) {
            System.err.println((command == null ? "lockstep" : command.name()) + ": " + e.getMessage());
            return WRONG_SETTINGS;
        }
        return process.getAsInt();
    }

    /** As {@link #run}, but waits while the settings need something that is unavailable, such as Vault or DNS. */
    public int runService(Preparation preparation) {
        return run((chosen, all) -> {
            String reported = "";
            while (true) {
                try {
                    return preparation.prepare(chosen, all);
                } catch (RuntimeException e) {
                    if (!NotThereYetException.isCauseOf(e)
                            || Thread.currentThread().isInterrupted()) {
                        throw e;
                    }
                    if (!reported.equals(e.toString())) {
                        System.err.println(
                                (command == null ? "lockstep" : command.name()) + " is waiting: " + e.getMessage());
                    }
                    reported = e.toString();
                    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
                }
            }
        });
    }

    /** As {@link #runService}, and keeps the process registered for service discovery and announced for {@code kill}. */
    public int runRegistered(ServiceKind kind, Preparation preparation) {
        return runService((chosen, all) -> {
            final IntSupplier process = Registration.during(
                    kind,
                    chosen != null && kind.isFirmWide() ? Firm.homeOf(chosen) : chosen,
                    all,
                    preparation.prepare(chosen, all));
            // Only under the launcher is the JVM the service's own.
            if (System.getProperty("lockstep.home") != null
                    && chosen != null
                    && SettingsFile.read(chosen).isDeployment()) {
                ProcessInfo.belongsTo(Deployment.load(Firm.homeOf(chosen)).origin());
                if (Deployment.isStrict(chosen)) {
                    ClockWatch.start();
                }
            }
            RuntimeWatch.start();
            final Supplier<List<Path>> directories =
                    () -> Stream.concat(kind.dataDir(chosen, all).stream(), RuntimeDirectory.parents().stream())
                            .toList();
            return () -> FullDisk.explaining(command == null ? "lockstep" : command.name(), directories, () -> {
                try (RuntimeDirectory _ = RunningDeployment.announce(chosen)) {
                    return process.getAsInt();
                }
            });
        });
    }

    private static void inspect(Path chosen) {
        final SettingsFile parsed = SettingsFile.read(Firm.homeOf(chosen));
        parsed.missingIncludes()
                .forEach(name -> System.err.println("warning: " + SettingsFile.missingIncludeMessage(chosen, name)));
        if (parsed.isDeployment()) {
            ProcessInfo.startedWith(parsed.checksums());
            ProcessInfo.readsFileWith(
                    () -> SettingsFile.read(Firm.homeOf(chosen)).checksums());
        }
    }

    /** A restarted container returns under its name at a new address. The JVM reads these properties at its first lookup. */
    private static void cacheHostNamesBriefly() {
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }
}
