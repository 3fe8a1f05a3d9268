package io.lockstep.cell;

import io.lockstep.cli.Subcommand;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.ProcessKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Processes of a deployment, with the command lines and the stop order of {@code up}. Unlike there, nothing restarts them, because the
 * caller injects the faults. They are stopped when this JVM exits.
 */
public final class ProcessGroup implements AutoCloseable {
    private final Place place;
    private final Map<CellProcess, ProcessKind> kinds = new ConcurrentHashMap<>();
    private final Thread hook = new Thread(this::stop, "stop");

    public ProcessGroup(Place place) {
        this.place = place;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Adds a process without starting it. In a single cell, it has the name of its data directory. */
    public CellProcess add(Deployment deployment, DeployedProcess process, String... options) {
        final List<String> arguments = new ArrayList<>(deployment.arguments(process));
        arguments.addAll(List.of(options));
        final String command = arguments.removeFirst();
        final String mainClass = Subcommand.all().stream()
                .filter(each -> each.name().equals(command))
                .flatMap(each -> Stream.ofNullable(each.mainClass()))
                .findFirst()
                .orElseThrow();
        final String name = FirmFile.cellOf(deployment.file()) == null
                ? deployment.dataDirOf(process).toFile().getName()
                : deployment.qualifiedName(process);
        final boolean holdsEngines =
                process.kind() == ProcessKind.MEMBER || process.kind().isFirmWide();
        return add(process.kind(), place.process(name, mainClass, holdsEngines ? "-Xmx512m" : "-Xmx256m", arguments));
    }

    /** Adds a process that stops together with those of this kind. */
    CellProcess add(ProcessKind kind, CellProcess process) {
        kinds.put(process, kind);
        return process;
    }

    public void stop() {
        ProcessKind.stopInOrder(
                kinds.entrySet(), Map.Entry::getValue, entry -> entry.getKey().stop());
    }

    @Override
    public void close() {
        stop();
        CloseHelper.quietClose(() -> Runtime.getRuntime().removeShutdownHook(hook));
    }
}
