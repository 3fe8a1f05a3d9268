package io.lockstep.cell.deploy;

import com.typesafe.config.ConfigUtil;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.process.deployment.Firm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The text of a new deployment file with several cells on the paper venue.
 *
 * @param cells by name; the first also has the edge and the risk service
 */
public record FirmTemplate(String name, SequencedMap<String, Layout> cells, String dataDir, String zookeeper) {
    public FirmTemplate {
        if (cells.size() < 2 || cells.size() > Firm.MAX_CELLS) {
            throw new IllegalArgumentException(
                    "--cells takes 2 to " + Firm.MAX_CELLS + " different names, but got " + cells.keySet());
        }
    }

    /** Each cell gets the next block of ports on the same machines. */
    public static SequencedMap<String, Layout> sideBySide(List<String> names, List<String> hosts, int basePort) {
        final SequencedMap<String, Layout> cells = new LinkedHashMap<>();
        for (final String name : names) {
            if (cells.put(name.strip(), new Layout(hosts, basePort + Layout.PORTS * cells.size())) != null) {
                throw new IllegalArgumentException("--cells lists " + name + " twice");
            }
        }
        return cells;
    }

    public String text() {
        final StringBuilder sections = new StringBuilder();
        int index = 0;
        for (final Map.Entry<String, Layout> cell : cells.entrySet()) {
            sections.append(cell(cell.getKey(), cell.getValue(), index++).indent(2));
        }
        return """
                # This file describes all cells of the firm, and is the same on every machine: ops/docs/operations/several-cells.md.
                deployment {
                  name = %s
                  # Members on empty data directories may create their cell until this time, and refuse to start afterwards.
                  create-before = "%s"
                  data-dir = %s
                  secrets = "secrets"
                %s
                  zookeeper = %s
                }

                # Limits across all cells, in USDT: ops/docs/operations/several-cells.md.
                risk.limits {
                  assets { BTC = 5000, ETH = 5000 }
                  venues { %s = 8000 }
                  daily-loss = 500
                }

                %s

                # Coins that the paper accounts begin with would count towards those limits.
                venue.balances { BTC = "0", ETH = "0" }

                # A section here applies to one cell, and a section above to all. Each account belongs to one cell.
                cells {
                %s}
                """.formatted(
                        ConfigUtil.quoteString(name),
                        InitMain.creationDeadline(),
                        ConfigUtil.quoteString(dataDir),
                        cells.firstEntry().getValue().firmText().indent(2).stripTrailing(),
                        ConfigUtil.quoteString(zookeeper),
                        VenueRegistry.DEFAULT.name(),
                        (SafeDefaults.text() + SafeDefaults.text(SafeDefaults.NEW_LOG)).strip(),
                        sections);
    }

    private static String cell(String name, Layout layout, int index) {
        return """
                %1$s {
                  deployment {
                    cell-identity = "%2$s"
                %3$s
                  }
                  gateway {
                    cell = %4$d
                    accounts = [
                      { id = %5$d, venue = %7$s, api-key = "paper-%4$d" }
                      { id = %6$d, venue = %8$s, api-key = "paper-%4$d" }
                    ]
                  }
                  cell.shards = [
                    { id = 0, account = %5$d, instrument = 0, limits = ${cell.btc} }
                    { id = 1, account = %6$d, instrument = 1, limits = ${cell.btc} }
                    { id = 2, account = %5$d, instrument = 2, limits = ${cell.eth} }
                    { id = 3, account = %6$d, instrument = 3, limits = ${cell.eth} }
                  ]
                }
                """.formatted(
                        ConfigUtil.joinPath(name),
                        InitMain.newIdentity(),
                        layout.cellText().indent(4).stripTrailing(),
                        index + 1,
                        2 * index,
                        2 * index + 1,
                        VenueRegistry.DEFAULT.spot(),
                        VenueRegistry.DEFAULT.perpetual());
    }
}
