package io.lockstep.gatewayingress.command;

import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.log.DifferentCellException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs a command on its cells. Several run at the same time, so that one that does not respond delays no other. */
final class Dispatch {
    /** A command for one cell. */
    @FunctionalInterface
    interface Task {
        /** @return the exit code */
        int run(Call call);
    }

    /** One cell, and where the output about it goes. */
    record Call(Recipient cell, OperatorConfig config, PrintWriter out, PrintWriter err) {
        boolean isStrict() {
            return ConfigFiles.load("operator", cell.file(), cell.settings()).getBoolean("require-units");
        }

        boolean requiresChoices() {
            return ConfigFiles.load("operator", cell.file(), cell.settings()).getBoolean("require-choices");
        }

        /** Prints an error, and returns the exit code. */
        int fail(int exitCode, Exception error) {
            err.println("lockstep command: " + error.getMessage());
            return exitCode;
        }
    }

    private Dispatch() {}

    /** @return the exit code; of several cells 1 if any has failed */
    static int run(List<Recipient> cells, Task task, PrintWriter out, PrintWriter err) {
        if (cells.size() == 1) {
            return run(cells.getFirst(), task, out, err);
        }
        final Set<String> failed =
                new ConcurrentSkipListSet<>(cells.stream().map(Recipient::name).toList());
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            cells.forEach(cell -> threads.execute(() -> {
                if (runBuffered(cell, task, out, err) == 0) {
                    failed.remove(cell.name());
                }
            }));
        }
        if (!failed.isEmpty()) {
            err.println("lockstep command: NOT EXECUTED in " + failed.size() + " of " + cells.size() + " cells: "
                    + String.join(", ", failed));
        }
        return failed.isEmpty() ? 0 : 1;
    }

    private static int runBuffered(Recipient cell, Task task, PrintWriter out, PrintWriter err) {
        final StringWriter output = new StringWriter();
        final StringWriter errors = new StringWriter();
        final int exitCode = run(cell, task, new PrintWriter(output), new PrintWriter(errors));
        synchronized (Dispatch.class) {
            output.toString().lines().forEach(line -> out.println(cell.name() + " | " + line));
            errors.toString().lines().forEach(line -> err.println(cell.name() + " | " + line));
        }
        return exitCode;
    }

    private static int run(Recipient cell, Task task, PrintWriter out, PrintWriter err) {
        final OperatorConfig config;
        try {
            config = OperatorConfig.load(cell.file(), cell.settings());
        } catch (RuntimeException e) {
            err.println("lockstep command: " + e.getMessage());
            return 2;
        }
        try {
            return task.run(new Call(cell, config, out, err));
        } catch (DifferentCellException e) {
            err.println("lockstep command: "
                    + Optional.ofNullable(cell.deploymentFile())
                            .map(Deployment::load)
                            .flatMap(Project::conflict)
                            .orElse(e.getMessage()));
            return 1;
        }
    }
}
