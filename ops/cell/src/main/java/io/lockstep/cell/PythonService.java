package io.lockstep.cell;

import io.lockstep.bots.BotMain;
import io.lockstep.bots.calc.CalcMain;
import io.lockstep.codecs.ReasonText;
import io.lockstep.process.log.ClusterAddress;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/** A bot or a pool of workers beside a cell on this machine. It is started again when it dies, unless its code or options are at fault. */
public final class PythonService implements AutoCloseable {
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

    private static final long RESTART_NS = TimeUnit.SECONDS.toNanos(1);

    /** Of both commands: the user's file has failed, or the process could not start. */
    private static final Set<Integer> FINAL_EXIT_CODES = Set.of(1, 2);

    private final ChildProcess process;
    private final Consumer<String> events;
    private final Thread hook;
    private long readBytes;
    private long restartNs;
    private boolean isRestartDue;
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
        readBytes = new File(process.log()).length();
        hook = new Thread(process::stop, "stop-" + name);
        process.start();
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
        final boolean isAlive = process.isAlive();
        forwardOutput();
        if (isAlive || hasFailed) {
            return;
        } else if (FINAL_EXIT_CODES.contains(process.exitCode())) {
            hasFailed = true;
            events.accept(process.name() + " has failed, and is not restarted: see " + process.log());
        } else if (!isRestartDue) {
            isRestartDue = true;
            restartNs = System.nanoTime() + RESTART_NS;
        } else if (System.nanoTime() - restartNs >= 0) {
            isRestartDue = false;
            process.start();
            events.accept(process.name() + " restarted");
        }
    }

    private void forwardOutput() throws IOException {
        if (new File(process.log()).length() > readBytes) {
            try (InputStream log = Files.newInputStream(Path.of(process.log()))) {
                log.skipNBytes(readBytes);
                final byte[] bytes = log.readAllBytes();
                final int end = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf('\n') + 1;
                readBytes += end;
                new String(bytes, 0, end, StandardCharsets.UTF_8)
                        .lines()
                        .map(ReasonText::oneLine)
                        .forEach(events);
            }
        }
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
