package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.Shell;
import io.lockstep.cli.LockstepMain;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Restarts an {@link OutdatedProcess} with the installed version, and with its own arguments, environment and working directory. */
public final class UnlistedRestart {
    /** How long a supervisor of the user's own gets to start the successor. */
    private static final Duration SUPERVISOR_DELAY = Duration.ofSeconds(5);

    /** Invalid options or code end a process within this time. */
    private static final Duration START_TIME = Duration.ofSeconds(15);

    private static final String KEEP_STOPPED = "--keep-stopped";

    private final ProcessHandle old;
    private final Path proc;
    private final List<String> arguments;
    private final List<String> environment;

    public UnlistedRestart(OutdatedProcess process) throws IOException {
        old = ProcessHandle.of(process.pid()).orElseThrow(() -> new IOException("it has exited"));
        proc = proc(old);
        arguments = arguments(old);
        environment = OutdatedProcess.read(old, "environ");
    }

    private static Path proc(ProcessHandle process) {
        return Path.of("/proc", Long.toString(process.pid()));
    }

    private static List<String> arguments(ProcessHandle process) {
        return OutdatedProcess.read(process, "cmdline").stream()
                .dropWhile(word -> !word.equals(LockstepMain.class.getName()))
                .skip(1)
                .toList();
    }

    /** Returns a description of the successor. */
    public String run(Shell shell, Duration timeout) throws IOException {
        if (environment.contains("SYSTEMD_EXEC_PID=" + old.pid())) {
            final List<String> command = systemctl(Files.readString(proc.resolve("cgroup")));
            shell.require(command);
            return "it runs as " + command.getLast();
        }
        requireSameContext();
        final Path directory = proc.resolve("cwd").toRealPath();
        final Path log = log(directory);
        final List<ProcessHandle> before = copiesIn(directory);
        old.destroy();
        if (!exits(old, timeout)) {
            throw new IOException("it did not exit within " + timeout.toSeconds() + " s");
        }
        new CompletableFuture<Boolean>()
                .completeOnTimeout(true, SUPERVISOR_DELAY.toSeconds(), TimeUnit.SECONDS)
                .join();
        return before.containsAll(copiesIn(directory)) ? start(directory, log) : "its supervisor has started it again";
    }

    static List<String> systemctl(String cgroup) throws IOException {
        final Matcher unit = Pattern.compile("(?m)/([^/\n]+\\.service)$").matcher(cgroup);
        if (!unit.find() || unit.group(1).startsWith("user@")) {
            throw new IOException("its systemd service is unknown");
        }
        return cgroup.contains("/user@")
                ? List.of("systemctl", "--user", "restart", unit.group(1))
                : LocalProcess.asRoot("systemctl", "restart", unit.group(1));
    }

    /** A bot must not gain root's rights, or leave its container. */
    private void requireSameContext() throws IOException {
        final Path own = proc(ProcessHandle.current());
        if (!Files.getOwner(proc).equals(Files.getOwner(own))) {
            throw new IOException("it belongs to the user " + Files.getOwner(proc));
        }
        for (final String namespace : List.of("ns/mnt", "ns/net")) {
            if (!Files.readSymbolicLink(proc.resolve(namespace))
                    .equals(Files.readSymbolicLink(own.resolve(namespace)))) {
                throw new IOException("it runs in another container or namespace");
            }
        }
    }

    /** The file of its output. A terminal or pipe may end with the old process, so a new file replaces it. */
    private Path log(Path directory) throws IOException {
        final Path output = directory.resolve(Files.readSymbolicLink(proc.resolve("fd/1")));
        final Path log = Files.isRegularFile(output) ? output : directory.resolve("lockstep-" + old.pid() + ".log");
        return Files.writeString(log, "", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private List<ProcessHandle> copiesIn(Path directory) {
        return ProcessHandle.allProcesses()
                .filter(each -> arguments(each).equals(arguments) && worksIn(each, directory))
                .toList();
    }

    private static boolean worksIn(ProcessHandle process, Path directory) {
        try {
            return Files.isSameFile(proc(process).resolve("cwd"), directory);
        } catch (IOException _) {
            return false;
        }
    }

    /** An upgrade must not start a strategy that an operator has stopped. */
    static List<String> successor(List<String> arguments) {
        final List<String> next = new ArrayList<>(arguments);
        if (Collections.indexOfSubList(next, List.of("bot", "run")) == 0 && !next.contains(KEEP_STOPPED)) {
            next.add(2, KEEP_STOPPED);
        }
        return next;
    }

    private String start(Path directory, Path log) throws IOException {
        final List<String> command = Detached.command(Launcher.lockstep(successor(arguments)));
        final ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().clear();
        environment.stream()
                .map(each -> each.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> builder.environment().put(pair[0], pair[1]));
        final Process started = builder.start();
        if (exits(started.toHandle(), START_TIME)) {
            throw new IOException("it is stopped, and its successor has exited: see " + log);
        }
        return "it runs in the background as process " + started.pid() + ", with its output in " + log;
    }

    private static boolean exits(ProcessHandle process, Duration timeout) {
        return !process.onExit()
                .completeOnTimeout(process, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join()
                .isAlive();
    }
}
