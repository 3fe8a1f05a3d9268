package io.lockstep.cell;

import io.lockstep.bots.BotMain;
import io.lockstep.bots.calc.CalcMain;
import io.lockstep.codecs.ReasonText;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.supervision.LogFile;
import io.lockstep.process.supervision.ProcessSupervisor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/** A bot or a pool of workers beside a cell on this machine. It is started again when it dies, unless its code or options are at fault. */
public final class PythonService implements ProcessSupervisor.Child, AutoCloseable {
    /**
     * The cell to connect to.
     *
     * @param jars its setting {@code strategies}
     * @param logs the directory for the process's output
     */
    public record Target(ClusterAddress address, Path principals, String jars, Path logs) {
        public static Target of(Cell cell) {
            return new Target(cell.address(), cell.principals(), cell.strategyJars(), cell.logs());
        }
    }

    /** Of both commands: the user's file has failed, or the process could not start. */
    private static final Set<Integer> FINAL_EXIT_CODES = Set.of(1, 2);

    private final ChildProcess process;
    private final Consumer<String> events;
    private final Thread hook;
    private final LogFile log;
    private final ProcessSupervisor supervisor = new ProcessSupervisor(this, ProcessSupervisor.FIRST_DELAY);
    private boolean hasFailed;

    private PythonService(Target cell, String name, Class<?> main, List<String> arguments, Consumer<String> events)
            throws IOException {
        final List<String> jvm = new ArrayList<>(ChildProcess.jvmArguments("-Xmx256m"));
        jvm.add("-XX:TieredStopAtLevel=1");
        jvm.add("-Dlockstep.log=WARN");
        jvm.add("-Dlockstep.home=" + System.getProperty("lockstep.home", System.getProperty("lockstep.root", ".")));
        final List<String> all = new ArrayList<>(arguments);
        for (final String setting : List.of(
                "members=[\"" + String.join("\",\"", cell.address().members()) + "\"]",
                "principals=" + cell.principals(),
                "strategies=" + cell.jars())) {
            all.addAll(List.of("--set", setting));
        }
        process = new ChildProcess(name, cell.logs(), ChildProcess.command(jvm, main.getName(), all));
        this.events = events;
        log = new LogFile(Path.of(process.log()), Long.MAX_VALUE);
        hook = new Thread(process::stop, "stop-" + name);
        process.start();
        supervisor.watch(System.nanoTime());
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /**
     * Starts {@code lockstep bot run}.
     *
     * @param events receives its output
     */
    public static PythonService bot(Target cell, String name, Path file, List<String> options, Consumer<String> events)
            throws IOException {
        final List<String> arguments = new ArrayList<>(List.of("run", file.toString()));
        arguments.addAll(options);
        return new PythonService(cell, name, BotMain.class, arguments, events);
    }

    /** Starts {@code lockstep calc}, with its status on any free port. */
    public static PythonService calc(Target cell, Path file, List<String> options, Consumer<String> events)
            throws IOException {
        final List<String> arguments = new ArrayList<>(List.of("--worker", file.toString(), "--set", "http-port=0"));
        arguments.addAll(options);
        return new PythonService(cell, "calc", CalcMain.class, arguments, events);
    }

    /** Passes on new output, and restarts the process if that is due. */
    public void poll() throws IOException {
        final boolean hadFailed = hasFailed;
        supervisor.watch(System.nanoTime());
        forwardOutput();
        if (!hasFailed) {
            supervisor.startIfDue(System.nanoTime());
        } else if (!hadFailed) {
            events.accept(process.name() + " has failed, and is not restarted: see " + process.log());
        }
    }

    @Override
    public void start() {
        try {
            process.start();
            events.accept(process.name() + " restarted");
        } catch (IOException e) {
            events.accept(process.name() + " cannot be restarted: " + e.getMessage());
        }
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void onExit(Duration delay) {
        hasFailed = FINAL_EXIT_CODES.contains(process.exitCode());
    }

    private void forwardOutput() throws IOException {
        log.echo(line -> events.accept(ReasonText.oneLine(line)));
    }

    public boolean hasFailed() {
        return hasFailed;
    }

    /** The JVM. Python runs in its children. */
    public ChildProcess process() {
        return process;
    }

    @Override
    public void close() {
        process.stop();
        CloseHelper.quietCloseAll(
                this::forwardOutput, () -> Runtime.getRuntime().removeShutdownHook(hook));
    }
}
