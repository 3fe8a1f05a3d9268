package io.lockstep.backtest;

import io.lockstep.backtest.search.PartFiles;
import io.lockstep.backtest.search.Search;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options that split a parameter search over several machines. */
final class SplitArguments {
    private static final Pattern PART = Pattern.compile("([0-9]{1,5})/([0-9]{1,5})");

    /** These options change no trial, so parts and their merge may differ in them. */
    private static final Set<String> OUTPUT_OPTIONS =
            Set.of("--part", "--parts-dir", "--merge", "--report", "--json", "--progress", "--rank-by");

    record Part(int index, int count) {}

    @Option(
            names = "--part",
            paramLabel = "I/N",
            description =
                    "Run only part I, from 0, of a search that is split into N parts, and write it to --parts-dir.")
    private @Nullable String part;

    @Option(names = "--parts-dir", paramLabel = "DIR", description = "Where --part writes (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of("parts");

    @Option(
            names = "--merge",
            paramLabel = "DIR",
            description =
                    "Report a search from its parts in DIR, without running it. Give the same options as to the parts.")
    private @Nullable Path merged;

    /** @param search null if there is nothing to search */
    void check(Search.@Nullable Options search, boolean hasReport) {
        if (search == null && (part != null || merged != null)) {
            throw new IllegalArgumentException("--part and --merge apply to a parameter search: give a parameter"
                    + " several values, for example --param NAME=10..50..10");
        }
        if (part != null && (merged != null || hasReport)) {
            throw new IllegalArgumentException(
                    "--part cannot be combined with --merge or --report: run all parts first, then --merge DIR --report FOLDER");
        }
        final Part own = part();
        if (search != null && own != null && own.count() > search.combinations().size()) {
            throw new IllegalArgumentException("--part " + part + " has more parts than the search has combinations ("
                    + search.combinations().size() + ")");
        }
    }

    @Nullable
    Part part() {
        if (part == null) {
            return null;
        }
        final Matcher numbers = PART.matcher(part);
        if (!numbers.matches() || Integer.parseInt(numbers.group(1)) >= Integer.parseInt(numbers.group(2))) {
            throw new IllegalArgumentException(
                    "--part must be I/N with I from 0 to N - 1, such as 0/8, but is " + part);
        }
        return new Part(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)));
    }

    boolean isMerge() {
        return merged != null;
    }

    PartFiles files(ParseResult command) {
        final Map<String, List<String>> options = new TreeMap<>();
        command.matchedOptionsSet().stream()
                .filter(option -> !OUTPUT_OPTIONS.contains(option.longestName()))
                .forEach(option -> options.put(option.longestName(), option.originalStringValues()));
        return new PartFiles(merged == null ? directory : merged, options);
    }

    /** The files that options name, such as a bot or a cell file. */
    static Map<String, Path> inputs(ParseResult command) {
        final Map<String, Path> inputs = new TreeMap<>();
        for (final OptionSpec option : command.matchedOptionsSet()) {
            if (option.getValue() instanceof Path path && !OUTPUT_OPTIONS.contains(option.longestName())) {
                inputs.put(option.longestName(), Path.of(path.toString().replaceFirst("(?<=\\.py):\\w+$", "")));
            }
        }
        inputs.values().removeIf(file -> !Files.isRegularFile(file));
        return inputs;
    }
}
