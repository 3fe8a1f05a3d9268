package io.lockstep.chaostests.reference;

import io.lockstep.cell.Cell;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.cell.audit.VenueLedgerFile.Line;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The legs of the reference cell's hedged position, from the venues' ledgers alone. */
public final class HedgeLedger {
    /** In BTC: the larger minimum order of the two legs, rounded up. A slice is at least 0.01. */
    private static final double TOLERANCE = 0.003;

    private final List<String> excessHedges = new ArrayList<>();
    private double imbalance;
    private int hedges;

    HedgeLedger(List<Line> lines) {
        final Map<Long, Line> orders = lines.stream()
                .filter(line -> line.isOrder() && OwnerLedger.ownerOf(line).equals(ReferenceCell.HEDGED))
                .collect(Collectors.toMap(Line::orderId, line -> line));
        lines.stream()
                .filter(line -> line.isFill() && orders.containsKey(line.orderId()))
                .sorted(Comparator.comparingLong(Line::timeNs))
                .forEach(fill -> apply(Objects.requireNonNull(orders.get(fill.orderId())), fill));
    }

    public static HedgeLedger of(Cell cell) throws IOException {
        return new HedgeLedger(VenueLedgerFile.readAllExchanges(cell.ledger()));
    }

    private void apply(Line order, Line fill) {
        final double change = OwnerLedger.change(order, fill);
        imbalance += change;
        if (order.fields().containsKey("exchange")) {
            hedges++;
            if (Math.signum(change) * imbalance > TOLERANCE) {
                excessHedges.add(order.clientOrderId() + " has hedged " + Math.abs(imbalance) + " BTC too much");
            }
        }
    }

    public boolean isBalanced() {
        return Math.abs(imbalance) <= TOLERANCE;
    }

    List<String> findings() {
        final List<String> findings = new ArrayList<>(excessHedges);
        if (hedges == 0) {
            findings.add("no hedge has reached the second exchange");
        }
        if (!isBalanced()) {
            findings.add("the legs differ by " + imbalance + " BTC");
        }
        return findings;
    }
}
