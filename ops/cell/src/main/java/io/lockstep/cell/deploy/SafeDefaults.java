package io.lockstep.cell.deploy;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;

/** The settings that every new cell gets. They are not the built-in defaults, because those would change existing cells. */
public final class SafeDefaults {
    /** @param value in HOCON */
    public record Setting(String path, String value, String reason) {
        /** As it is written inside its enclosing object. */
        Setting relative() {
            return new Setting(path.substring(path.lastIndexOf('.') + 1), value, reason);
        }
    }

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

    /** Not part of {@link #ALL}, which an upgrade of the Helm chart also applies to an existing log. */
    public static final List<Setting> NEW_LOG = List.of(
            new Setting("node.mtu", "1344", "Fits a WireGuard tunnel. A log keeps the value that it was created with."),
            new Setting("node.durability", "forced", "A power failure loses no acknowledged input."));

    private SafeDefaults() {}

    /** The limits of each pair leave room for profits and repeated entries. They stop a fault, not the strategy. */
    public static List<Setting> pairLimits(BigDecimal wallet, BigDecimal stake, BigDecimal leverage) {
        return List.of(
                new Setting(
                        "trading.limits.max-order-notional", limit(stake, leverage), "The largest value of an order."),
                new Setting(
                        "trading.limits.max-position-notional",
                        limit(stake.multiply(BigDecimal.TWO).min(wallet), leverage),
                        "The largest value of one pair's position."));
    }

    /** The limits of a cell whose wallet is known. */
    public static List<Setting> cellLimits(BigDecimal wallet, BigDecimal leverage) {
        return List.of(
                new Setting(
                        "cell.max-exposure",
                        limit(wallet, leverage),
                        "The largest value of all positions and open orders."),
                new Setting("cell.daily-loss", quoted(wallet.movePointLeft(1)), "A greater loss halts new entries."),
                new Setting("cell.resume-next-day", "true", "That halt ends at midnight UTC."),
                new Setting(
                        "cell.single-operator", "true", "Your confirmation replaces the approval of a second person."));
    }

    private static String limit(BigDecimal amount, BigDecimal leverage) {
        return quoted(amount.multiply(leverage).multiply(BigDecimal.TWO));
    }

    private static String quoted(BigDecimal amount) {
        return '"' + StrategyTemplate.plain(amount) + '"';
    }

    public static String text() {
        return text(ALL);
    }

    /** In HOCON, with each reason as a comment. */
    public static String text(List<Setting> settings) {
        return settings.stream()
                .map(each -> "# " + each.reason + "\n" + each.path + " = " + each.value + "\n")
                .collect(Collectors.joining());
    }
}
