package io.lockstep.chaostests.upkeep;

import com.fasterxml.jackson.annotation.JsonRawValue;
import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.audit.OrderAudit;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * What came of a cell's years.
 *
 * @param injected how long it took until all was well after each fault, in nanoseconds
 * @param snapshots that were taken
 * @param logBytes that went through the log
 * @param disks of each member
 * @param newRisk orders that took new risk while the disks were nearly full
 */
record UpkeepResult(
        long seed,
        Duration duration,
        Map<UpkeepFault, List<Long>> injected,
        int snapshots,
        long logBytes,
        ColdFiles cold,
        List<DiskUse.Halves> disks,
        int newRisk,
        OldestOrder oldest,
        CellReport report) {

    /** What is not as it must be, beside what the report of the cell says. */
    List<String> findings() {
        final List<String> findings = new ArrayList<>(cold.findings());
        findings.addAll(oldest.findings());
        if (newRisk > 0) {
            findings.add(newRisk + " orders took new risk while the disks were nearly full");
        }
        for (int id = 0; id < disks.size(); id++) {
            if (!disks.get(id).isFlat()) {
                findings.add("the disk usage of member " + id + " keeps growing");
            }
        }
        return findings;
    }

    boolean isGood() {
        return report.isGood() && findings().isEmpty();
    }

    /** For people. */
    String table() {
        final StringBuilder text = new StringBuilder();
        row(text, "time", String.format("%d:%02d min, seed %d", duration.toMinutes(), duration.toSecondsPart(), seed));
        injected.forEach((fault, times) -> row(
                text,
                fault.what(),
                String.format("%d times; trading resumed within %s s", times.size(), seconds(longest(times)))));
        row(text, "snapshots", Integer.toString(snapshots));
        row(
                text,
                "log",
                String.format(
                        "%d MB, of which %d MB in cold storage, in %d files",
                        logBytes >> 20, cold.bytes() >> 20, cold.files()));
        for (int id = 0; id < disks.size(); id++) {
            final DiskUse.Halves halves = disks.get(id);
            row(
                    text,
                    "disk of member " + id,
                    String.format(
                            "%d MB in the first half of the run, %d MB in the second",
                            halves.first() >> 20, halves.second() >> 20));
        }
        final OrderAudit audit = report.audit();
        row(
                text,
                "orders at the venue",
                String.format(
                        "%,d: %d lost, %d sent twice, %d invented",
                        audit.venueOrders(),
                        audit.lost().size(),
                        audit.duplicates().size(),
                        audit.invented().size()));
        row(text, "the first order", oldest.title());
        findings().forEach(finding -> row(text, "NOT GOOD", finding));
        row(text, "result", isGood() ? "good, and all members are equal" : "NOT GOOD");
        return report.isGood() ? text.toString() : report.summary() + System.lineSeparator() + text;
    }

    private static void row(StringBuilder text, String name, String value) {
        text.append(String.format("%-42s %s%n", name, value));
    }

    private static long longest(List<Long> times) {
        return times.stream().mapToLong(Long::longValue).max().orElse(0);
    }

    private static String seconds(long ns) {
        return String.format("%.1f", ns / (double) TimeUnit.SECONDS.toNanos(1));
    }

    private record JsonReport(
            boolean good,
            long seed,
            long seconds,
            int snapshots,
            long logBytes,
            long coldBytes,
            long coldFiles,
            int newRisk,
            String firstOrder,
            List<JsonFault> faults,
            List<JsonDisk> disks,
            List<String> findings,
            @JsonRawValue String cell) {}

    private record JsonFault(String fault, int times, long longestMillis) {}

    private record JsonDisk(int member, long firstHalfBytes, long secondHalfBytes) {}

    /** For scripts. */
    String json() throws IOException {
        return JsonOutput.of(new JsonReport(
                isGood(),
                seed,
                duration.toSeconds(),
                snapshots,
                logBytes,
                cold.bytes(),
                cold.files(),
                newRisk,
                oldest.title(),
                injected.entrySet().stream()
                        .map(each -> new JsonFault(
                                each.getKey().toString(),
                                each.getValue().size(),
                                TimeUnit.NANOSECONDS.toMillis(longest(each.getValue()))))
                        .toList(),
                IntStream.range(0, disks.size())
                        .mapToObj(id -> new JsonDisk(
                                id, disks.get(id).first(), disks.get(id).second()))
                        .toList(),
                findings(),
                report.json().strip()));
    }
}
