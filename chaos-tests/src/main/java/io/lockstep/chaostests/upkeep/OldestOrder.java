package io.lockstep.chaostests.upkeep;

import io.lockstep.archivetools.why.Story;
import io.lockstep.archivetools.why.Why;
import io.lockstep.cell.Cell;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.ClientOrderId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The first order that came to the venue, explained from members' logs as {@code ./lockstep archive why} does it. */
final class OldestOrder {
    private final Cell cell;
    private final String name;
    private final List<String> findings = new ArrayList<>();
    private String title = "";

    /** @throws IOException where there is none */
    OldestOrder(Cell cell) throws IOException {
        this.cell = cell;
        name = VenueLedgerFile.read(cell.ledger()).stream()
                .filter(VenueLedgerFile.Line::isOrder)
                .map(VenueLedgerFile.Line::clientOrderId)
                .findFirst()
                .orElseThrow(() -> new IOException("no order reached the venue"));
    }

    /** Asks a member's log, also while the member writes it. */
    void explain(int member) {
        try {
            final Story story = Why.open(cell.directory(), member, List.of())
                    .order(ClientOrderId.parse(name).orderId());
            if (story == null) {
                throw new IOException("the log has no order");
            } else if (!story.isWhole()) {
                throw new IOException(String.join("; ", story.holes()));
            }
            title = story.title();
        } catch (IOException | RuntimeException e) {
            findings.add("member " + member + " does not explain order " + name + ": " + e);
        }
    }

    /** What the order came to; empty where nobody could tell. */
    String title() {
        return title;
    }

    /** Who could not explain it, and why. */
    List<String> findings() {
        return List.copyOf(findings);
    }
}
