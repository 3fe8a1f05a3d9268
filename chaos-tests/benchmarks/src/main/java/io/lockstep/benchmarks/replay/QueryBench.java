package io.lockstep.benchmarks.replay;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.ReplayIndex;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.state.StateView;
import io.lockstep.archivetools.why.Why;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.cell.ChildProcess;
import io.lockstep.services.ChildOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;

/** Times queries about a log: in a new process, as on the command line, and in a running one, as in the dashboard. */
final class QueryBench {
    private static final String HEAP = "-Xmx512m";

    /** Something that is asked. */
    private interface Question {
        void ask() throws IOException, InterruptedException;
    }

    private final Path data;
    private final int places;

    /** @param places spread over the log, the last one at its end */
    QueryBench(Path data, int places) {
        this.data = data;
        this.places = places;
    }

    void run(Figures figures) throws IOException, InterruptedException {
        final History history = open();
        final long orders =
                history.at(history.end(), new Watcher() {}).state().orders().nextOrderId() - 1;
        figures.say(
                "queries",
                String.format(
                        "Maximum over %s log positions. Cold: in a new process, with an empty index. Indexed: the first"
                                + " such query after archive index. Warm: in a process that has answered it before, as in"
                                + " the dashboard. order: an operator's order that stays open. makerOrder: a market maker's"
                                + " order, which is amended throughout the log.",
                        places));
        final Map<String, Double> longest = new TreeMap<>();
        final Path indexes = Files.createTempDirectory("lockstep-bench-index-");
        try {
            final Path built = indexes.resolve("built");
            measure("index.build", () -> type(built, "index"), longest);
            for (int i = 1; i <= places; i++) {
                measurePlace(history.end() / places * i, Math.max(1, orders * i / places), built, longest);
            }
            if (places > 1) {
                measure("makerOrder.indexed", () -> type(built, "why", "1"), longest);
            }
        } finally {
            IoUtil.delete(indexes.toFile(), true);
        }
        longest.forEach((name, seconds) -> {
            if (!name.endsWith("first")) {
                figures.add("replay." + name, seconds, "s");
            }
        });
    }

    private void measurePlace(long position, long orderId, Path built, Map<String, Double> longest)
            throws IOException, InterruptedException {
        final String at = Long.toString(position);
        final String order = Long.toString(orderId);
        measure("state.cold", () -> type(built.resolveSibling("state-" + at), "state", "--at", at), longest);
        measure("why.cold", () -> type(built.resolveSibling("why-" + at), "why", "at", at), longest);
        measure("order.cold", () -> type(built.resolveSibling("order-" + at), "why", order), longest);
        measure("why.indexed", () -> type(built, "why", "at", at), longest);
        measure("order.indexed", () -> type(built, "why", order), longest);
        for (final String time : List.of("first", "warm")) {
            measure("state." + time, () -> StateView.of(open().at(position, new Watcher() {})), longest);
            measure("why." + time, () -> Why.open(data, null, List.of()).moment(position), longest);
            measure("order." + time, () -> Why.open(data, null, List.of()).order(orderId), longest);
        }
    }

    private History open() throws IOException {
        return History.open(data, null);
    }

    private void type(Path index, String... question) throws IOException, InterruptedException {
        final List<String> arguments = new ArrayList<>(List.of(question));
        arguments.addAll(List.of("--data-dir", data.toString()));
        final List<String> jvm = new ArrayList<>(ChildProcess.jvmArguments(HEAP));
        jvm.add("-D" + ReplayIndex.DIRECTORY_PROPERTY + "=" + index);
        ChildOutput.of(ChildProcess.command(jvm, ArchiveMain.class.getName(), arguments));
    }

    private static void measure(String name, Question question, Map<String, Double> longest)
            throws IOException, InterruptedException {
        final long beganNs = System.nanoTime();
        question.ask();
        longest.merge(name, (System.nanoTime() - beganNs) / (double) TimeUnit.SECONDS.toNanos(1), Math::max);
    }
}
