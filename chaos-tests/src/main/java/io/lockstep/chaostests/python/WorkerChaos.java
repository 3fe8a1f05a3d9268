package io.lockstep.chaostests.python;

import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.OwnStrategies;
import io.lockstep.cell.PythonService;
import io.lockstep.services.JarBuilder;
import io.lockstep.services.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Breaks the workers of a Java strategy in turn. The strategy's orders show the venue how each of its requests has ended. */
public final class WorkerChaos {
    public static final String DESCRIPTION =
            "Python workers are killed, paused and return garbage, while a strategy trades; needs no Docker";

    /** The lots that the strategy buys after each outcome. */
    private static final Map<String, Long> LOTS = Map.of("OK", 20L, "FAILED", 30L, "INVALID", 40L, "TIMED_OUT", 50L);

    private interface Action {
        void run() throws IOException;
    }

    private final ScenarioRunner run;
    private final PythonChaos chaos;
    private final Path model;

    private WorkerChaos(ScenarioRunner run, PythonChaos chaos, Path model) {
        this.run = run;
        this.chaos = chaos;
        this.model = model;
    }

    public static void run(ScenarioRunner run) throws IOException {
        final Path code = Files.createDirectories(run.directory().resolve("code"));
        final Path jar = JarBuilder.build("Sized", PythonChaos.resource("Sized.java.txt"), code);
        final Path model = Files.writeString(code.resolve("model.py"), PythonChaos.resource("model.py"));
        try (PythonChaos chaos = new PythonChaos(run, OwnStrategies.of(jar, Map.of()))) {
            new WorkerChaos(run, chaos, model).injectFaults();
        }
    }

    private void injectFaults() throws IOException {
        mode("healthy");
        final PythonService calc =
                chaos.add(PythonService.calc(chaos.target(), model, List.of("--workers", "2"), chaos::onOutput));
        awaitOrder("OK", () -> {});
        inject("the model returns NaN", "INVALID", () -> mode("nan"));
        inject("the model returns text", "INVALID", () -> mode("text"));
        inject("the model raises an exception", "FAILED", () -> mode("raise"));
        inject("the workers are killed during a request", "FAILED", () -> {
            mode("sleep");
            chaos.await("a request", () -> Files.exists(model.resolveSibling("sleeping")));
            mode("healthy");
            calc.process().children().forEach(ProcessHandle::destroyForcibly);
        });
        chaos.await("both workers", () -> calc.process().children().size() == 2);
        inject("the workers are paused, until the pool replaces them", "TIMED_OUT", () -> {
            for (final ProcessHandle worker : calc.process().children()) {
                ChildProcess.signal(worker.pid(), "STOP");
            }
        });
        inject("lockstep calc is killed", "TIMED_OUT", calc.process()::kill);
        chaos.finish();
        final List<Long> traded = chaos.tradedOrders();
        new TreeMap<>(LOTS)
                .forEach((outcome, lots) -> run.count("ordersAfter" + outcome, Collections.frequency(traded, lots)));
        traded.stream()
                .filter(lots -> !LOTS.containsValue(lots))
                .forEach(lots -> run.violation("an order of " + lots + " lots follows from no outcome"));
    }

    private void mode(String mode) throws IOException {
        Files.move(
                Files.writeString(model.resolveSibling("mode.new"), mode),
                model.resolveSibling("mode"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** The strategy must trade on the failure, and then again on a result. */
    private void inject(String description, String outcome, Action fault) throws IOException {
        run.report(description);
        awaitOrder(outcome, fault);
        awaitOrder("OK", () -> mode("healthy"));
        run.count("faults", 1);
    }

    private void awaitOrder(String outcome, Action cause) throws IOException {
        final int before = chaos.tradedOrders().size();
        cause.run();
        chaos.await(
                "an order after the outcome " + outcome,
                () -> chaos.tradedOrders().stream().skip(before).anyMatch(lots -> lots.equals(LOTS.get(outcome))));
    }
}
