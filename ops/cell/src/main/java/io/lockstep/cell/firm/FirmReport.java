package io.lockstep.cell.firm;

import io.lockstep.cell.CellReport;
import io.lockstep.cell.audit.ExposureAudit;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.firmrisk.budget.FirmPolicy;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.statemachine.engine.budget.BudgetKind;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/** The result of a firm's run, from the venues' ledgers and the members' archives alone. It is also the JSON of {@code --report}. */
public record FirmReport(boolean good, List<CellResult> cells, List<Exposure> exposures, List<String> violations) {
    public record CellResult(String name, long ordersSent, int fills) {}

    /** @param peak see {@link ExposureAudit} */
    public record Exposure(String name, BigDecimal limit, BigDecimal peak) {}

    /** The cells must have stopped, and be numbered from 1 in the given order. */
    static FirmReport of(List<Deployment> cells, FirmPolicy policy) throws IOException {
        final List<String> violations = new ArrayList<>();
        final List<CellResult> results = new ArrayList<>();
        final List<List<VenueLedgerFile.Line>> ledgers = new ArrayList<>();
        for (final Deployment cell : cells) {
            final CellReport report = CellReport.of(cell.dataDir(), results.size() + 1, List.of(), List.of());
            results.add(new CellResult(cell.name(), report.ordersSent(), report.fills()));
            ledgers.add(VenueLedgerFile.read(CellReport.ledgerIn(cell.dataDir())));
            if (!report.isGood()) {
                violations.add("cell " + cell.name() + ": " + report.summary());
            }
        }
        final ExposureAudit audit = new ExposureAudit(ledgers, policy.currency());
        final List<Exposure> exposures = policy.limits().stream()
                .filter(limit -> limit.kind() != BudgetKind.DAILY_LOSS)
                .map(limit -> new Exposure(
                        limit.name(),
                        rounded(BigDecimal.valueOf(limit.units(), 8)),
                        rounded(limit.kind() == BudgetKind.ASSET ? audit.peak(limit.name()) : audit.totalPeak())))
                .toList();
        exposures.stream()
                .filter(each -> each.peak.compareTo(each.limit) > 0)
                .forEach(each -> violations.add(
                        "exposure to " + each.name + " reached " + each.peak + ", above its limit of " + each.limit));
        return new FirmReport(violations.isEmpty(), results, exposures, violations);
    }

    private static BigDecimal rounded(BigDecimal amount) {
        return amount.setScale(2, RoundingMode.UP);
    }

    public String summary() {
        final List<String> lines = new ArrayList<>();
        cells.forEach(
                cell -> lines.add("cell %s: %,d orders, %,d fills".formatted(cell.name, cell.ordersSent, cell.fills)));
        exposures.forEach(each -> lines.add("highest exposure to %s in the venues' ledgers: %,.2f of %,.2f"
                .formatted(each.name, each.peak, each.limit)));
        lines.add(
                good
                        ? "no limit exceeded, nothing lost, nothing sent twice, all members equal"
                        : "FAILED: keep the data directory for analysis");
        return String.join(System.lineSeparator(), lines);
    }
}
