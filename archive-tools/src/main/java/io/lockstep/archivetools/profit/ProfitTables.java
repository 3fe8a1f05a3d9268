package io.lockstep.archivetools.profit;

import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.DisplayAmounts;
import io.lockstep.codecs.DisplayNames;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.events.pnl.PnlKey;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** PnL by strategy, shard, account and day. Each asset has its own rows. */
final class ProfitTables {
    private static final int UNITS = -8;
    private static final Map<String, Function<PnlKey, String>> GROUPS = new LinkedHashMap<>();

    static {
        GROUPS.put("strategy", PnlKey::strategy);
        GROUPS.put("shard", PnlKey::shard);
        GROUPS.put("account", owner -> Integer.toString(owner.account()));
        GROUPS.put("day", owner -> owner.day().toString());
    }

    private final Map<PnlKey, Pnl> profits;
    private final List<String> estimatedShards;
    private final String from;
    private final String to;

    ProfitTables(Map<PnlKey, Pnl> profits, List<String> estimatedShards, long firstNs, long lastNs) {
        this.profits = profits;
        this.estimatedShards = estimatedShards;
        from = minute(firstNs);
        to = minute(lastNs);
    }

    private static String minute(long timeNs) {
        return Instant.ofEpochSecond(TimeUnit.NANOSECONDS.toSeconds(timeNs))
                .toString()
                .substring(0, 16)
                .replace('T', ' ');
    }

    /** By asset and name. */
    private Map<List<String>, Pnl> rows(Function<PnlKey, String> name) {
        final Map<List<String>, Pnl> rows =
                new TreeMap<>((a, b) -> (a.get(1) + '\0' + a.get(0)).compareTo(b.get(1) + '\0' + b.get(0)));
        profits.forEach((owner, profit) -> rows.merge(List.of(name.apply(owner), owner.asset()), profit, Pnl::plus));
        return rows;
    }

    void print(PrintWriter out, DisplayNames names) {
        out.println("PnL from " + from + " to " + to + " UTC");
        if (profits.isEmpty()) {
            out.println("Nothing was traded.");
            return;
        }
        GROUPS.forEach((group, name) -> {
            final List<List<String>> table = new ArrayList<>();
            table.add(List.of(
                    group.replace("shard", "market"), "net PnL", "", "realised", "unrealised", "fees", "funding"));
            rows(name)
                    .forEach((row, profit) -> table.add(List.of(
                            switch (group) {
                                case "shard" -> names.market(row.get(0));
                                case "account" -> names.account(Integer.parseInt(row.get(0)));
                                default -> row.get(0);
                            },
                            money(profit.totalUnits()),
                            row.get(1),
                            money(profit.realisedUnits()),
                            money(profit.unrealisedUnits()),
                            money(-profit.feesUnits()),
                            money(profit.fundingUnits()))));
            out.println();
            align(table, out);
        });
        if (!estimatedShards.isEmpty()) {
            out.println();
            out.println("Estimated from the other leg of a hedged position, for lack of quotes: "
                    + names.in(String.join(", ", estimatedShards)));
        }
    }

    private static void align(List<List<String>> table, PrintWriter out) {
        final int columns = table.getFirst().size();
        final int[] widths = new int[columns];
        table.forEach(row -> {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        });
        for (final List<String> row : table) {
            final StringBuilder line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                final boolean isText = i == 0 || i == 2;
                line.append(i == 0 ? "" : i == 2 ? " " : "  ")
                        .append(String.format("%" + (isText ? "-" : "") + Math.max(1, widths[i]) + "s", row.get(i)));
            }
            out.println(line.toString().stripTrailing());
        }
    }

    private static String exact(long units) {
        return Decimals.text(units, UNITS).replaceAll("\\.?0+$", "");
    }

    private static String money(long units) {
        return DisplayAmounts.grouped(BigDecimal.valueOf(units, -UNITS));
    }

    String json() {
        final Map<String, Object> report = new LinkedHashMap<>();
        report.put("from", from);
        report.put("to", to);
        GROUPS.forEach((name, group) -> report.put(
                "by" + Character.toUpperCase(name.charAt(0)) + name.substring(1),
                rows(group).entrySet().stream()
                        .map(row -> jsonRow(name, row.getKey(), row.getValue()))
                        .toList()));
        report.put("estimatedShards", estimatedShards);
        return JsonOutput.of(report);
    }

    /** A map, because the first field is named after the group. */
    private static Map<String, Object> jsonRow(String group, List<String> key, Pnl pnl) {
        final Map<String, Object> row = new LinkedHashMap<>();
        row.put(group, key.get(0));
        row.put("asset", key.get(1));
        row.put("profit", new BigDecimal(exact(pnl.totalUnits())));
        row.put("closed", new BigDecimal(exact(pnl.realisedUnits())));
        row.put("open", new BigDecimal(exact(pnl.unrealisedUnits())));
        row.put("fees", new BigDecimal(exact(pnl.feesUnits())));
        row.put("funding", new BigDecimal(exact(pnl.fundingUnits())));
        return row;
    }
}
