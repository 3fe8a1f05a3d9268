package io.lockstep.backtest.project;

import io.lockstep.backtest.BacktestMain;
import io.lockstep.backtest.cell.RestoreProbe;
import io.lockstep.codecs.Release;
import io.lockstep.process.options.LastDayOptions;
import io.lockstep.strategies.StrategyJar;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep strategy verify}. */
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Runs the same backtest in two JVMs with different settings (compiler, hash codes, time zone, language), and"
                    + " compares every trade and figure. It detects non-determinism that the static check misses.",
            "The options are those of lockstep backtest."
        })
final class VerifyCommand implements Callable<Integer> {
    private static final List<String> OTHER_JVM = List.of(
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:hashCode=1",
            "-XX:TieredStopAtLevel=1",
            "-Duser.timezone=Pacific/Auckland",
            "-Duser.language=tr",
            "-Duser.country=TR");

    /** The files of a report, in the order in which a difference is easiest to understand. */
    private static final List<String> FILES = List.of("trades.csv", "days.csv", "profit.csv", "result.json");

    @Parameters(paramLabel = "FILE.jar", description = "A jar with a strategy; if it has several, FILE.jar:NAME.")
    private String jar = "";

    @Option(
            names = "--source",
            arity = "1..*",
            paramLabel = "PATH",
            description = "Market data (default: the history cache).")
    private List<String> sources = new ArrayList<>();

    @Option(names = "--symbol", paramLabel = "SYMBOL", description = "The instruments to trade.")
    private @Nullable String symbol;

    @Option(names = "--venue", paramLabel = "NAME", description = "The venue of the cached data.")
    private @Nullable String venue;

    @Option(names = "--cache", paramLabel = "DIR", description = "The history cache.")
    private @Nullable String cache;

    @Option(names = "--from", paramLabel = "TIME", description = "Start of trading.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "TIME", description = "End of the test, exclusive.")
    private @Nullable String to;

    @Mixin
    private LastDayOptions lastDay = new LastDayOptions();

    @Option(names = "--warm-up", paramLabel = "DURATION", description = "Data to feed before --from without trading.")
    private @Nullable String warmUp;

    @Option(names = "--cell", paramLabel = "FILE", description = "A cell file that names the jar's strategies.")
    private @Nullable String cell;

    @Option(
            names = {"--param", "--set"},
            paramLabel = "NAME=VALUE",
            description = "A strategy parameter. Repeatable.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        StrategyJar.review(Path.of(jar.replaceFirst("(?<=\\.jar):.*", "")), _ -> {});
        final Path folder = Files.createTempDirectory("lockstep-verify-");
        try {
            final boolean hasTraded = run(folder.resolve("usual"), List.of());
            Files.readAllLines(folder.resolve("usual.txt")).stream()
                    .filter(line -> line.startsWith("period: "))
                    .forEach(spec.commandLine().getErr()::println);
            final Path lost = folder.resolve("lost-state.txt");
            run(
                    folder.resolve("other"),
                    Stream.concat(OTHER_JVM.stream(), Stream.of("-D" + RestoreProbe.RESULT_FILE + "=" + lost))
                            .toList());
            if (Files.exists(lost)) {
                spec.commandLine()
                        .getErr()
                        .println(
                                "NOT DETERMINISTIC: the strategy has state that a restarted member loses. Keep it in declared variables.\n"
                                        + Files.readString(lost));
                return 1;
            }
            final String difference = difference(folder.resolve("usual"), folder.resolve("other"));
            if (difference != null) {
                spec.commandLine()
                        .getErr()
                        .println("NOT DETERMINISTIC: the two runs differ, so members would diverge.\n" + difference);
                return 1;
            }
            say(
                    hasTraded
                            ? "both runs are identical"
                            : "both runs are identical, but without any fill: lockstep backtest shows why. Use data on which the strategy trades");
            return hasTraded ? 0 : 1;
        } finally {
            delete(folder);
        }
    }

    private void say(String what) {
        spec.commandLine().getOut().println(what);
        spec.commandLine().getOut().flush();
    }

    /** @return whether it traded */
    private boolean run(Path report, List<String> jvmOptions) throws IOException {
        say(
                jvmOptions.isEmpty()
                        ? "1 of 2: default JVM …"
                        : "2 of 2: JVM with different settings, and snapshot restores …");
        final List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        words.addAll(jvmOptions);
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), BacktestMain.class.getName()));
        words.addAll(List.of("--strategy", jar, "--report", report.toString()));
        sources.forEach(source -> add(words, "--source", source));
        add(words, "--venue", venue);
        add(words, "--cache", cache);
        add(words, "--symbol", symbol);
        add(words, "--from", from);
        add(words, "--to", lastDay.orExclusive(to));
        add(words, "--warm-up", warmUp);
        add(words, "--cell", cell);
        parameters.forEach((name, value) -> add(words, "--set", name + "=" + value));
        final Path said = Path.of(report + ".txt");
        final Process process = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        try {
            final int code = process.waitFor();
            if (code > 1) {
                throw new IOException(Files.readString(said).strip());
            }
            return code == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            process.destroy();
        }
    }

    private static void add(List<String> words, String option, @Nullable String value) {
        if (value != null) {
            words.addAll(List.of(option, value));
        }
    }

    /** Describes the first line that differs; null if there is none. */
    static @Nullable String difference(Path usual, Path other) throws IOException {
        for (final String file : FILES) {
            final List<String> these = lines(usual, file);
            final List<String> those = lines(other, file);
            for (int i = 0; i < Math.max(these.size(), those.size()); i++) {
                final String one = i < these.size() ? these.get(i) : "nothing";
                final String another = i < those.size() ? those.get(i) : "nothing";
                if (!one.equals(another)) {
                    return file + ", line " + (i + 1) + ":\n  " + one + "\n  " + another;
                }
            }
        }
        return null;
    }

    /** Without the folder's name, which is part of the command in it. */
    private static List<String> lines(Path folder, String file) throws IOException {
        return Files.readString(folder.resolve(file))
                .replace(folder.toString(), "")
                .lines()
                .toList();
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.delete(file);
            }
        }
    }
}
