package io.lockstep.cell;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A process of the cell in its own JVM, so that it can really be killed. */
public final class ChildProcess implements PausableProcess {
    /** The launcher's options for the AOT cache, which children inherit. */
    private static final List<String> AOT_OPTIONS = List.of(CoreClassPath.AOT_CACHE_OPTION, "-Xlog:aot=");

    private final String name;
    private final List<String> command;
    private final File log;
    private @Nullable Process process;

    /**
     * Describes it; nothing runs yet.
     *
     * @param logs where its output goes, to a file with its name
     */
    public ChildProcess(String name, Path logs, String mainClass, String heap, List<String> arguments) {
        this(name, logs, command(heap, mainClass, arguments));
    }

    /** Describes a process that is started with this command line; nothing runs yet. */
    public ChildProcess(String name, Path logs, List<String> command) {
        this.name = name;
        this.command = command;
        log = logs.resolve(name + ".log").toFile();
    }

    /** The command line of a JVM with the cell's options and the given heap. */
    public static List<String> command(String heap, String mainClass, List<String> arguments) {
        return command(jvmArguments(heap), mainClass, arguments);
    }

    /** The command line of a JVM with this one's class path, or the {@link CoreClassPath} for the programs that run on it. */
    public static List<String> command(List<String> jvmArguments, String mainClass, List<String> arguments) {
        return command(CoreClassPath.CURRENT, jvmArguments, mainClass, arguments);
    }

    static List<String> command(
            CoreClassPath core, List<String> jvmArguments, String mainClass, List<String> arguments) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(CoreClassPath.runs(mainClass) ? core.withAotCache(jvmArguments) : jvmArguments);
        command.add("-cp");
        command.add(core.forProgram(mainClass));
        command.add(mainClass);
        command.addAll(arguments);
        return command;
    }

    /** The options that the launcher gives a service. */
    public static List<String> jvmArguments(String heap) {
        return jvmArguments(
                List.of("-XX:+UseSerialGC", "-XX:MaxTenuringThreshold=1", "-XX:+ExitOnOutOfMemoryError", heap));
    }

    /** This JVM's access to the JDK, its AOT cache, and the given options. */
    public static List<String> jvmArguments(List<String> options) {
        final List<String> arguments = new ArrayList<>();
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument ->
                        argument.startsWith("--") || AOT_OPTIONS.stream().anyMatch(argument::startsWith))
                .forEach(arguments::add);
        arguments.addAll(options);
        return arguments;
    }

    static boolean hasAotCache() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.startsWith(AOT_OPTIONS.getFirst()));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String log() {
        return log.getPath();
    }

    @Override
    public void start() throws IOException {
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log))
                .start();
    }

    @Override
    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** It must have ended. */
    public int exitCode() {
        return Objects.requireNonNull(process).exitValue();
    }

    /** The processes that it has started. */
    public List<ProcessHandle> children() {
        return process == null ? List.of() : process.children().toList();
    }

    /** kill -9, and waits until it is gone. */
    @Override
    public void kill() {
        final Process running = process;
        if (running != null) {
            running.destroyForcibly();
            await(running, 10);
        }
    }

    @Override
    public void pause() throws IOException {
        signal("STOP");
    }

    @Override
    public void resume() throws IOException {
        signal("CONT");
    }

    private void signal(String signal) throws IOException {
        final Process running = process;
        if (running != null) {
            signal(running.pid(), signal);
        }
    }

    /** @param signal such as STOP */
    public static void signal(long pid, String signal) throws IOException {
        // The shell's builtin, because minimal systems have no kill program.
        final Process kill = new ProcessBuilder("sh", "-c", "kill -s \"$0\" " + pid, signal).start();
        if (!await(kill, 10) || kill.exitValue() != 0) {
            throw new IOException("kill -" + signal + " of process " + pid + " failed");
        }
    }

    /** Asks it to stop, and kills it where it does not. */
    @Override
    public void stop() {
        final Process running = process;
        if (running != null && running.isAlive()) {
            running.destroy();
            if (!await(running, 10)) {
                kill();
            }
        }
    }

    private static boolean await(Process running, long seconds) {
        try {
            return running.waitFor(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
