package io.lockstep.benchmarks.replay;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.ReplayIndex;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.state.StateView;
import io.lockstep.archivetools.why.Why;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.cell.ChildOutput;
import io.lockstep.cell.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;

/**
 * How long an answer takes about any place of a log: in a process of its own, as the question is typed, and in one that has answered
 * before, as the dashboard asks. The longest counts.
 */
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
                "questions",
                String.format(
                        "Maximum over %s log positions. Cold: in a new process, as on the command line, with an empty index. Indexed: the same once the index is built."
                                + " Warm: in a"
                                + " process that has answered a query before, as in the dashboard. order: a market maker's"
                                + " order, which is amended throughout the log.",
                        places));
        final Map<String, Double> longest = new TreeMap<>();
        for (int i = 1; i <= places; i++) {
            final String position = Long.toString(history.end() / places * i);
            final long order = Math.max(1, orders * i / places);
            final Path index = Files.createTempDirectory("lockstep-bench-index-");
            try {
                measure("state.cold", () -> type(index.resolve("state"), "state", "--at", position), longest);
                measure("why.cold", () -> type(index, "why", "at", position), longest);
                measure("why.indexed", () -> type(index, "why", "at", position), longest);
                measure("order.cold", () -> type(index, "why", Long.toString(order)), longest);
            } finally {
                IoUtil.delete(index.toFile(), true);
            }
            for (final String time : List.of("first", "warm")) {
                final long at = Long.parseLong(position);
                measure("state." + time, () -> StateView.of(open().at(at, new Watcher() {})), longest);
                measure("why." + time, () -> Why.open(data, null, List.of()).moment(at), longest);
                measure("order." + time, () -> Why.open(data, null, List.of()).order(order), longest);
            }
        }
        longest.forEach((name, seconds) -> {
            if (!name.endsWith("first")) {
                figures.add("replay." + name, seconds, "s");
            }
        });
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
