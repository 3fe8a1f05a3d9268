package io.lockstep.cell.deploy.up;

import com.typesafe.config.ConfigException;
import io.lockstep.cli.LockstepMain;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Project;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A process that this installation's launcher started before the installation was replaced. Only Linux shows that, and only for the
 * processes of the same user, or to root.
 *
 * @param command its words up to the first option, which could have a secret
 */
public record OutdatedProcess(long pid, String command) {
    /** The other commands either are in the deployment file, or end by themselves. */
    private static final Pattern UNLISTED =
            Pattern.compile("(up|rejoin|bot run|bot runner|calc|shadow|top|record)( .*)?");

    private static final Pattern CONFIG = Pattern.compile("(?m)^(?:-Dlockstep[.]config=|--config[=\n])(.+)");

    /** Those that no other process of Lockstep supervises. */
    public static List<OutdatedProcess> unlisted() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.parent()
                        .flatMap(parent -> command(read(parent, "cmdline")))
                        .isEmpty())
                .flatMap(process -> of(process).stream())
                .filter(each -> UNLISTED.matcher(each.command).matches())
                .toList();
    }

    /** Without those that were started with another cell's deployment file. */
    public static List<OutdatedProcess> unlisted(Deployment cell) {
        return unlisted().stream()
                .filter(each -> ProcessHandle.of(each.pid)
                        .filter(process ->
                                isForeign(read(process, "cmdline"), Path.of("/proc/" + each.pid + "/cwd"), cell))
                        .isEmpty())
                .toList();
    }

    static boolean isForeign(List<String> arguments, Path workingDirectory, Deployment cell) {
        try {
            return CONFIG.matcher(String.join("\n", arguments))
                    .results()
                    .reduce((_, last) -> last)
                    .flatMap(option -> Project.find(workingDirectory.resolve(option.group(1))))
                    .filter(project -> project.cells().stream()
                            .allMatch(each -> each.origin().isForeignTo(cell.origin())))
                    .isPresent();
        } catch (ConfigException | IllegalArgumentException _) {
            return false;
        }
    }

    static Optional<OutdatedProcess> of(ProcessHandle process) {
        return of(
                process.pid(),
                read(process, "cmdline"),
                read(process, "environ"),
                System.getProperty("lockstep.home", ""));
    }

    static Optional<OutdatedProcess> of(long pid, List<String> arguments, List<String> environment, String home) {
        final boolean isCurrent = environment.contains("LOCKSTEP_COMMIT=" + Release.COMMIT)
                && environment.stream()
                        .anyMatch(each ->
                                each.startsWith("CLASSPATH=") && each.contains("/cli-" + Release.VERSION + ".jar"));
        return isCurrent || environment.isEmpty() || !arguments.contains("-Dlockstep.home=" + home)
                ? Optional.empty()
                : command(arguments).map(command -> new OutdatedProcess(pid, command));
    }

    private static Optional<String> command(List<String> arguments) {
        final int main = arguments.indexOf(LockstepMain.class.getName());
        return main < 0
                ? Optional.empty()
                : Optional.of(arguments.stream()
                        .skip(main + 1L)
                        .takeWhile(word -> !word.startsWith("-"))
                        .collect(Collectors.joining(" ")));
    }

    static List<String> read(ProcessHandle process, String file) {
        try {
            final byte[] bytes = Files.readAllBytes(Path.of("/proc", Long.toString(process.pid()), file));
            return bytes.length == 0 ? List.of() : List.of(new String(bytes, StandardCharsets.UTF_8).split("\0", 0));
        } catch (IOException _) {
            return List.of();
        }
    }

    /** The others need their terminal, or do not read the log. */
    public boolean isRestartable() {
        return command.matches("(bot run|bot runner|calc|shadow)( .*)?");
    }

    public String problem() {
        return "process " + pid + " (lockstep " + command + ") still runs an older version";
    }

    /** A new supervisor adopts the processes that a killed one has left running. */
    public String remedy() {
        return command.matches("up|rejoin")
                ? "replace it without stopping the cell: kill -KILL " + pid + ", then lockstep up"
                : isRestartable()
                        ? "run lockstep upgrade --unlisted as its user and where it runs, or restart it"
                        : "stop it, and start it again";
    }
}
