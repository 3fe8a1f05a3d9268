package io.lockstep.benchmarks.stream;

import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.codecs.FreePorts;
import io.lockstep.codecs.Release;
import io.lockstep.edge.Edge;
import io.lockstep.edge.EdgeConfig;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Role;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.services.Chromium;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench trades}. */
@Command(
        name = "trades",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Load time of the dashboard's Trades page in Chromium, with 200 open and 100,000 closed trades.")
public final class TradesCommand implements Callable<Integer> {
    private static final int LOADS = 7;

    @Mixin
    private BenchOptions options = new BenchOptions();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        final String program = Chromium.find();
        if (program == null) {
            throw new IOException("this benchmark needs chromium on the PATH");
        }
        final int open = options.quick() ? 10 : 200;
        final TradesCell cell = new TradesCell(open, options.quick() ? 100 : 100_000);
        final EdgeConfig config = EdgeConfig.local(
                new ClusterAddress(List.of("127.0.0.1:" + FreePorts.reserve(10)), "127.0.0.1"),
                Path.of("none"),
                TradesCell.SOURCE,
                null);
        final People people = new People(List.of(new Person("trader", Set.of(Role.TRADER), "trader", null)));
        final double[] millis = new double[LOADS];
        try (Edge edge = new Edge(config, cell, cell.history(), people, cell, null);
                Chromium browser = new Chromium(program)) {
            final Chromium.Page page = browser.open(edge.linkFor("trader"));
            await(
                    page,
                    "new Promise((done) => setTimeout(() => done(document.querySelector('.pages') ? 1 : ''), 500))");
            for (int i = 0; i < LOADS; i++) {
                cell.catchUp();
                page.ask("location.assign('?load=" + i + "#trades')");
                millis[i] = await(page, loaded(open));
            }
        }
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say("settings", LOADS + " full page loads by a signed-in user. Engine and edge share one process.");
        figures.add("trades.open", open, "trades");
        figures.add(
                "trades.closed",
                cell.history().trades().closed().latest(Integer.MAX_VALUE).size(),
                "trades");
        figures.add("trades.firstLoadMillis", millis[0], "ms");
        figures.add("trades.medianLoadMillis", Median.of(millis), "ms");
        figures.print();
        return 0;
    }

    /** A navigation aborts an expression, which then has no value and is repeated. */
    private static double await(Chromium.Page page, String expression) throws IOException {
        for (int attempt = 0; attempt < 100; attempt++) {
            final String value = page.ask(expression);
            if (!value.isEmpty()) {
                return Double.parseDouble(value);
            }
        }
        throw new IOException("the dashboard did not load");
    }

    /** Resolves to the milliseconds from the start of navigation until both tables are painted. */
    private static String loaded(int open) {
        return """
        new Promise((done) => {
          const check = () => (document.querySelectorAll('.trades .buttons').length === %d && document.querySelector('.reason') && !window.isMeasured
            ? setTimeout(() => done((window.isMeasured = performance.now()))) : requestAnimationFrame(check));
          requestAnimationFrame(check);
        })""".formatted(open);
    }
}
