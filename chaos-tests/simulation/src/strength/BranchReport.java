package io.lockstep.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.data.ExecutionDataStore;

/** The branches that the worlds have reached, by JaCoCo's count. */
final class BranchReport {
    private record Line(Path file, int number, ICounter branches, boolean isOlderLevel) {}

    private final List<Line> all = new ArrayList<>();
    private final List<Line> current;

    BranchReport(MeasuredCode code, ExecutionDataStore executed) {
        code.classNames().stream()
                .flatMap(each -> code.coverage(each, executed))
                .forEach(coverage -> {
                    for (int line = coverage.getFirstLine(); line <= coverage.getLastLine(); line++) {
                        all.add(new Line(
                                Path.of(coverage.getPackageName(), coverage.getSourceFileName()),
                                line,
                                coverage.getLine(line).getBranchCounter(),
                                code.isOlderLevel(coverage.getName(), line)));
                    }
                });
        current = all.stream().filter(each -> !each.isOlderLevel).toList();
    }

    double percent() {
        return 100.0 * reached(current) / total(current);
    }

    void print() {
        current.stream()
                .collect(Collectors.groupingBy(
                        each -> each.file.getParent().getFileName(), TreeMap::new, Collectors.toList()))
                .forEach((name, lines) -> print("in " + name, lines));
        print("with those of older levels", all);
        print("without those of older levels", current);
    }

    private static void print(String name, List<Line> lines) {
        System.out.printf(
                "Branches %s: %d of %d (%.1f%%)%n",
                name, reached(lines), total(lines), 100.0 * reached(lines) / total(lines));
    }

    void writeMissed(Path sources, Path report) throws IOException {
        final List<String> missed = new ArrayList<>();
        for (Line line : current) {
            if (line.branches.getMissedCount() > 0) {
                missed.add("%s:%d misses %d of %d: %s"
                        .formatted(
                                line.file.getFileName(),
                                line.number,
                                line.branches.getMissedCount(),
                                line.branches.getTotalCount(),
                                Files.readAllLines(sources.resolve(line.file))
                                        .get(line.number - 1)
                                        .strip()));
            }
        }
        Files.write(report, missed);
    }

    private static int reached(List<Line> lines) {
        return lines.stream().mapToInt(each -> each.branches.getCoveredCount()).sum();
    }

    private static int total(List<Line> lines) {
        return lines.stream().mapToInt(each -> each.branches.getTotalCount()).sum();
    }
}
