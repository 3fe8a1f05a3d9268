package io.lockstep.marketfiles;

import io.lockstep.marketfiles.packed.PackedFile;
import io.lockstep.marketfiles.text.TextFile;
import io.lockstep.marketfiles.text.TextTable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that somebody names: one by one, by a folder, or by a pattern. */
final class FileList {
    /** What may be market data, in a folder that has other files too. */
    private static final List<String> ENDS = List.of(
            ".csv",
            ".tsv",
            ".txt",
            ".gz",
            ".zip",
            ".zst",
            ".parquet",
            ".feather",
            ".arrow",
            ".json",
            ".jsonl",
            ".ndjson",
            PackedFile.SUFFIX);

    /**
     * Files that look like traded prices but are not, and are skipped in a folder that has others: mark, index and premium candles of
     * Binance and Freqtrade, and Tardis's liquidations, which its trades already contain.
     */
    private static final Pattern NOT_TRADED = Pattern.compile(
            "(?:markPrice|indexPrice|premiumIndex)Klines|marks-\\d+\\w.[-0-9]+\\.market|-\\d+\\w-(?:mark|index|premiumIndex)\\.|_liquidations_\\d{4}-");

    private static final Pattern MARKS =
            Pattern.compile("markPriceKlines|marks-\\d+\\w.[-0-9]+\\.market|-\\d+\\w-mark\\.");

    private static final Pattern JSON = Pattern.compile("(?i).*\\.(?:json|jsonl|ndjson)(?:\\.gz|\\.zst)?");

    private FileList() {}

    static List<Path> find(List<String> names) throws IOException {
        final List<Path> files = new ArrayList<>();
        for (final String name : names) {
            files.addAll(find(name));
        }
        return files;
    }

    private static List<Path> find(String name) throws IOException {
        final Path path = path(name);
        if (Files.isDirectory(path)) {
            return inFolder(path);
        }
        if (Files.exists(path)) {
            return List.of(path);
        }
        final boolean isPattern = name.matches(".*[*?\\[{].*");
        final List<Path> matching = isPattern ? matching(name) : List.of();
        if (matching.isEmpty()) {
            throw new NoSuchFileException(name, null, isPattern ? "no file matches this pattern" : "no such file");
        }
        return matching;
    }

    static List<Path> findMarkCandles(List<String> names) throws IOException {
        final List<Path> marks = new ArrayList<>();
        for (final String name : names) {
            try (Stream<Path> files = Files.isDirectory(path(name)) ? below(path(name)) : find(name).stream()) {
                files.filter(file -> MARKS.matcher(file.toString()).find() && mayBeMarketData(file))
                        .sorted()
                        .forEach(marks::add);
            }
        }
        return marks;
    }

    /** An empty name would be the working directory. */
    private static Path path(String name) throws NoSuchFileException {
        if (name.isBlank()) {
            throw new NoSuchFileException("''", null, "the file name is empty");
        }
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
            throw new NoSuchFileException(name, null, "invalid file name: " + e.getReason());
        }
    }

    private static List<Path> inFolder(Path folder) throws IOException {
        try (Stream<Path> files = below(folder)) {
            final List<Path> found =
                    files.filter(FileList::mayBeMarketData).sorted().toList();
            if (found.isEmpty()) {
                throw new NoSuchFileException(
                        folder.toString(), null, "the folder has no file that ends with " + String.join(", ", ENDS));
            }
            return preferring(
                    preferring(found, file -> !isOtherJson(file)),
                    file -> !NOT_TRADED
                            .matcher(folder.relativize(file).toString())
                            .find());
        }
    }

    /** Follows links to folders, each once, and skips those that lead back into the tree or above it. */
    private static Stream<Path> below(Path folder) throws IOException {
        final List<Path> files = new ArrayList<>();
        final List<Path> visited = new ArrayList<>();
        final Queue<Path> roots = new ArrayDeque<>(List.of(folder));
        while (!roots.isEmpty()) {
            final Path root = roots.remove();
            final Path real = root.toRealPath();
            if (visited.stream().noneMatch(each -> real.startsWith(each) || each.startsWith(real))) {
                visited.add(real);
                try (Stream<Path> all = Files.walk(real)) {
                    all.sorted()
                            .forEach(each -> (Files.isSymbolicLink(each) && Files.isDirectory(each) ? roots : files)
                                    .add(root.resolve(real.relativize(each))));
                }
            }
        }
        return files.stream();
    }

    /** The files that pass a test, or all if none does. */
    private static List<Path> preferring(List<Path> files, Predicate<Path> test) {
        final List<Path> passing = files.stream().filter(test).toList();
        return passing.isEmpty() ? files : passing;
    }

    /** Data folders also hold JSON that is not market data: manifests, settings and reports. */
    private static boolean isOtherJson(Path file) {
        final String name = String.valueOf(file.getFileName());
        if (!JSON.matcher(name).matches() || TextTable.isFreqtradeName(name)) {
            return false;
        }
        try {
            return TextFile.in(file).stream().noneMatch(TextTable::isTable);
        } catch (IOException e) {
            return false; // reported when the file is opened
        }
    }

    private static boolean mayBeMarketData(Path file) {
        final String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        return Files.isRegularFile(file)
                && !name.startsWith(".")
                && ENDS.stream().anyMatch(name::endsWith);
    }

    /** Only the last part of a pattern may have wildcards. */
    private static List<Path> matching(String pattern) throws IOException {
        final int slash = pattern.lastIndexOf('/');
        final Path folder = Path.of(slash < 0 ? "." : pattern.substring(0, slash + 1));
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        final List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, pattern.substring(slash + 1))) {
            found.forEach(file -> files.add(slash < 0 ? file.getFileName() : file));
        }
        return files.stream().sorted().toList();
    }
}
