package io.lockstep.cell.audit;

import io.lockstep.cell.audit.VenueLedgerFile.Line;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Rewrites a ledger so that a conditional order, together with the order that it triggers, reads as one ordinary order. */
public final class ConditionalLines {
    private ConditionalLines() {}

    public static List<Line> fold(List<Line> ledger) {
        final Map<String, String> orderIds = new HashMap<>();
        ledger.stream()
                .filter(line -> isEnd(line) && line.hasNumber("orderId") && line.orderId() != 0)
                .forEach(end -> orderIds.put(end.text("algoId"), end.text("orderId")));
        final Set<String> triggered = new HashSet<>(orderIds.values());
        final List<Line> folded = new ArrayList<>();
        for (final Line line : ledger) {
            final String orderId = orderIds.getOrDefault(line.text("algoId"), "-" + line.text("algoId"));
            if (line.text("fact").equals("conditional")) {
                folded.add(as("order", orderId, line));
                folded.add(as("accepted", orderId, line));
            } else if (isEnd(line) && !triggered.contains(orderId)) {
                folded.add(as("cancelled", orderId, line));
            } else if (!line.isOrder() || !triggered.contains(line.text("orderId"))) {
                folded.add(line);
            }
        }
        return folded;
    }

    private static boolean isEnd(Line line) {
        return line.text("fact").equals("conditional-end");
    }

    private static Line as(String fact, String orderId, Line line) {
        final Map<String, String> fields = new HashMap<>(line.fields());
        fields.putAll(Map.of("fact", fact, "orderId", orderId, "clientOrderId", line.text("clientAlgoId")));
        return new Line(fields);
    }
}
