package io.lockstep.services;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs one scenario, which starts a cell, injects faults and checks the result. It records the timeline, the counts and the violations,
 * and reports them. {@code timeline.jsonl} has lines such as {@code {"ns":…,"what":"strike","kind":"kill-leader","text":…}}.
 */
public final class ScenarioRunner {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .withConfigOverride(
                    BigDecimal.class, type -> type.setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.STRING)))
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
            .build();

    /** It calls {@link #started} once its cell runs. */
    @FunctionalInterface
    public interface Script {
        void run(ScenarioRunner run) throws IOException;
    }

    private record Entry(long ns, String what, String kind, String text) {}

    private final Path directory;
    private final long seed;
    private final SplittableRandom random;
    private final Consumer<String> progress;
    private final long startNs = System.nanoTime();
    private final Map<String, Integer> counts = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();
    private final ObjectNode result = JSON.createObjectNode();
    private boolean hasStarted;

    public ScenarioRunner(Path directory, long seed, Consumer<String> progress) throws IOException {
        this.directory = Files.createDirectories(directory).toAbsolutePath().normalize();
        this.seed = seed;
        this.progress = progress;
        random = new SplittableRandom(seed);
    }

    /** @throws IOException if the scenario could not start. Any later failure is a violation */
    public ScenarioRunner execute(Script script) throws IOException {
        try {
            script.run(this);
        } catch (IOException | RuntimeException e) {
            if (!hasStarted) {
                throw e;
            }
            violation("the run did not finish: " + e);
        }
        return this;
    }

    public void started() {
        hasStarted = true;
    }

    /** The source tree. */
    public static Path home() {
        return Path.of(System.getProperty("lockstep.home", ".")).toAbsolutePath();
    }

    public Path directory() {
        return directory;
    }

    public long seed() {
        return seed;
    }

    public SplittableRandom random() {
        return random;
    }

    public long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
    }

    public void report(String text) {
        log("say", "", text);
    }

    /**
     * @param what strike, heal, exit, violation or say
     * @param kind of the fault; may be empty
     */
    public void log(String what, String kind, String text) {
        final Entry entry = new Entry(System.nanoTime() - startNs, what, kind, text);
        try {
            Files.writeString(
                    directory.resolve("timeline.jsonl"),
                    JSON.writeValueAsString(entry) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        progress.accept("%7.1fs  %s%s"
                .formatted(entry.ns / 1e9, what.equals("say") ? "" : (what + " " + kind).strip() + ": ", text));
    }

    public void count(String name, int more) {
        counts.merge(name, more, Integer::sum);
    }

    /** Sets fields of the JSON result, from a record or a map. */
    public void result(Object fields) {
        result.setAll(JSON.<ObjectNode>valueToTree(fields));
    }

    public void violation(String text) {
        violations.add(text);
        log("violation", "", text);
    }

    public List<String> violations() {
        return List.copyOf(violations);
    }

    /** Judges the comparison of the venue's ledger with the members' logs. */
    public void audit(int venueOrders, boolean isGood, String summary) {
        count("venueOrders", venueOrders);
        progress.accept(summary);
        if (!isGood) {
            violation("the audit has findings: " + summary);
        }
    }

    /** Prints the verdict, deletes the files of a run that has passed unless they are to be kept, and returns the exit code. */
    public int finish(boolean keepsFiles) throws IOException {
        progress.accept((violations.isEmpty() ? "passed in " : "FAILED after ") + seconds() + " s"
                + (counts.isEmpty() ? "" : ": " + counts));
        if (violations.isEmpty() && !keepsFiles) {
            deleteFiles();
        } else {
            progress.accept("kept: " + directory);
        }
        return violations.isEmpty() ? 0 : 1;
    }

    /** Does not follow symbolic links, unlike {@code IoUtil.delete}. */
    private void deleteFiles() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    public String json() throws IOException {
        result(Map.of("seconds", seconds(), "counts", counts, "violations", violations));
        return JSON.writeValueAsString(result);
    }
}
