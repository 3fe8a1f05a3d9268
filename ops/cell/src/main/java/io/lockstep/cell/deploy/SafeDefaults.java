package io.lockstep.cell.deploy;

import java.util.List;
import java.util.stream.Collectors;

/** The settings that every new cell gets. They are not the built-in defaults, because those would change existing cells. */
public final class SafeDefaults {
    /** @param value in HOCON */
    public record Setting(String path, String value, String reason) {}

    public static final List<Setting> ALL = List.of(
            new Setting(
                    "deployment.strict",
                    "true",
                    "Reject input that is probably a mistake: ops/docs/operations/deployment.md."),
            new Setting(
                    "cell.backstop",
                    "\"1%\"",
                    "Each stop also has an order at the exchange, this far beyond it: ops/docs/trading/backstops.md."),
            new Setting(
                    "cell.backstop-owners",
                    "1",
                    "Owners with backstops on one derivative position. With more, one's backstop can close another's part in an outage."),
            new Setting(
                    "feed.full-recording",
                    "false",
                    "Log only the market data that the cell uses: ops/docs/operations/storage.md."),
            new Setting(
                    "node.retain.thin-snapshots",
                    "true",
                    "Keep only one snapshot a day after two days: ops/docs/operations/storage.md."),
            new Setting(
                    "venue",
                    "{ check-spot-balances = true, spot-buy-fee-in-base = true }",
                    "The paper venue keeps accounts as the exchanges do: ops/docs/concepts/paper-venue.md."),
            new Setting(
                    "venue.restrictions",
                    "{ bybit-late-rejections = true, bybit-last-page-cursor = true }",
                    "It also has Bybit's late rejections and cursors."));

    private SafeDefaults() {}

    public static String text() {
        return ALL.stream()
                .map(each -> "# " + each.reason + "\n" + each.path + " = " + each.value + "\n")
                .collect(Collectors.joining());
    }
}
