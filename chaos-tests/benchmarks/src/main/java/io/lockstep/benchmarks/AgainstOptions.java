package io.lockstep.benchmarks;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.benchmarks.measure.BuildComparison;
import io.lockstep.benchmarks.measure.BuildComparison.Figure;
import io.lockstep.benchmarks.measure.BuildComparison.Row;
import io.lockstep.chaostests.upgrade.ReleasedBuild;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** {@code lockstep bench --against}: runs a benchmark in this build and in another, in turns. */
final class AgainstOptions {
    private static final String AGAINST = "--against";
    private static final String ROUNDS = "--against-rounds";
    private static final String LAST_RELEASE = "last-release";
    private static final long TIMEOUT_MINUTES = 60;
    private static final ObjectMapper JSON = new ObjectMapper();

    @Option(
            names = AGAINST,
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "Compare with the clone in DIR, or with " + LAST_RELEASE
                    + ". Exits with 1 after a significant loss above 5%%.")
    private @Nullable String against;

    @Option(
            names = ROUNDS,
            paramLabel = "N",
            scope = ScopeType.INHERIT,
            description = "Runs of each build (default: 4).")
    private int rounds = 4;

    boolean isRequested() {
        return against != null;
    }

    /** Returns the exit code. */
    int compare(ParseResult parsed, Path home, PrintWriter out, PrintWriter progress)
            throws IOException, InterruptedException {
        if (rounds < 2) {
            throw new IllegalArgumentException(ROUNDS + " must be at least 2, but is " + rounds);
        }
        final Path other = LAST_RELEASE.equals(against)
                ? ReleasedBuild.of(home, ReleasedBuild.previous(home)).home()
                : Path.of(Objects.requireNonNull(against)).toAbsolutePath();
        if (!Files.isRegularFile(other.resolve("lockstep"))) {
            throw new IllegalArgumentException(AGAINST + " must name a clone of Lockstep, or " + LAST_RELEASE + ", but "
                    + other + " has no launcher");
        }
        // This gives both builds their AOT caches. A cache in only one would change its heap size and its compiled
        // code.
        progress.println("building both …");
        launch(home, List.of("build"));
        launch(other, List.of("build"));
        final List<String> arguments = benchmarkArguments(parsed.expandedArgs());
        final BuildComparison comparison = new BuildComparison();
        for (int round = 1; round <= rounds; round++) {
            progress.println("round " + round + " of " + rounds + " …");
            final boolean isOwnFirst = round % 2 == 0;
            final List<Figure> first = run(isOwnFirst ? home : other, arguments);
            final List<Figure> second = run(isOwnFirst ? other : home, arguments);
            comparison.addRound(isOwnFirst ? first : second, isOwnFirst ? second : first);
        }
        final List<Row> rows = comparison.rows();
        if (rows.isEmpty()) {
            throw new IOException("the two builds have no figure in common");
        }
        print(rows, parsed.subcommand().hasMatchedOption("--json"), out);
        return rows.stream().anyMatch(Row::loss) ? 1 : 0;
    }

    private static List<String> benchmarkArguments(List<String> given) {
        final List<String> arguments = new ArrayList<>(List.of("bench"));
        for (Iterator<String> each = given.iterator(); each.hasNext(); ) {
            final String argument = each.next();
            if (argument.equals(AGAINST) || argument.equals(ROUNDS)) {
                each.next();
            } else if (!argument.startsWith(AGAINST) && !argument.equals("--json")) {
                arguments.add(argument);
            }
        }
        arguments.add("--json");
        return arguments;
    }

    private static List<Figure> run(Path home, List<String> arguments) throws IOException, InterruptedException {
        try (MappingIterator<Figure> figures = JSON.readerFor(Figure.class).readValues(launch(home, arguments))) {
            return figures.readAll();
        }
    }

    /** Returns the file with the launcher's output. */
    private static File launch(Path home, List<String> arguments) throws IOException, InterruptedException {
        final Path target = Files.createDirectories(home.resolve("target"));
        final File results = target.resolve("bench.jsonl").toFile();
        final File log = target.resolve("bench.log").toFile();
        final List<String> command =
                new ArrayList<>(List.of(home.resolve("lockstep").toString()));
        command.addAll(arguments);
        final Process process = new ProcessBuilder(command)
                .redirectOutput(results)
                .redirectError(log)
                .start();
        try {
            if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
                throw new IOException(String.join(" ", command) + " failed. See " + log);
            }
        } finally {
            process.destroy();
        }
        return results;
    }

    private static void print(List<Row> rows, boolean isJson, PrintWriter out) throws IOException {
        if (!isJson) {
            out.printf("%-48s %14s %14s %-10s %s%n", "", "this build", "the other", "", "ratio (95% interval)");
        }
        for (Row row : rows) {
            final String ratio = row.ratio() == null
                    ? "-"
                    : String.format(Locale.ROOT, "%.2f (%.2f to %.2f)", row.ratio(), row.low(), row.high());
            out.println(
                    isJson
                            ? JSON.writeValueAsString(row)
                            : String.format(
                                    Locale.ROOT,
                                    "%-48s %14.2f %14.2f %-10s %s%s",
                                    row.name(),
                                    row.value(),
                                    row.against(),
                                    row.unit(),
                                    ratio,
                                    row.loss() ? " LOSS" : ""));
        }
        out.flush();
    }
}
