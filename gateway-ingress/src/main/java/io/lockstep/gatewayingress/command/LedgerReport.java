package io.lockstep.gatewayingress.command;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.Unit;
import io.lockstep.commands.cell.Directory;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;

/** Prints the response to a ledger query, as a table or as JSON. */
record LedgerReport(Directory directory, LedgerReader.Ledger ledger) {
    private static final String ROW = "%-8s %-22s %22s %22s %12s%n";

    String text() {
        final StringBuilder text = new StringBuilder(
                String.format(ROW, "account", "wallet or position", "ledger", "venue - ledger", "tolerance"));
        for (final LedgerReader.Balance each : balances()) {
            final String difference = (each.difference() == 0 || each.isDifferenceExact() ? "" : "about ")
                    + amount(each.shardId(), each.difference());
            text.append(String.format(
                    ROW,
                    each.accountId(),
                    name(each.shardId(), each.asset()),
                    amount(each.shardId(), each.amount()),
                    each.isCompared() ? difference : "not compared",
                    amount(Directory.NO_SHARD, each.toleranceUnits())));
        }
        text.append("\nthe ledger's pending approvals:").append(ledger.changes().isEmpty() ? " none" : "");
        for (final LedgerReader.Change each : ledger.changes()) {
            text.append(String.format(
                    "%n  change %d, requested by %s: account %d: %s %s %s%s, reason \"%s\"",
                    each.id(),
                    each.person(),
                    each.accountId(),
                    each.kind(),
                    amount(each.shardId(), each.amount()),
                    name(each.shardId(), each.asset()),
                    each.priceTicks() == 0 ? "" : " at " + price(each),
                    each.reason()));
        }
        return text.toString();
    }

    String json() throws IOException {
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.writeStartObject();
            json.writeArrayFieldStart("balances");
            for (final LedgerReader.Balance each : balances()) {
                start(json, each.accountId(), each.shardId(), each.asset());
                json.writeStringField("ledger", amount(each.shardId(), each.amount()));
                json.writeStringField("difference", amount(each.shardId(), each.difference()));
                json.writeBooleanField("isDifferenceExact", each.difference() == 0 || each.isDifferenceExact());
                json.writeStringField("tolerance", amount(Directory.NO_SHARD, each.toleranceUnits()));
                json.writeBooleanField("isCompared", each.isCompared());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeArrayFieldStart("changes");
            for (final LedgerReader.Change each : ledger.changes()) {
                start(json, each.accountId(), each.shardId(), each.asset());
                json.writeNumberField("id", each.id());
                json.writeStringField("kind", each.kind().name());
                json.writeStringField("amount", amount(each.shardId(), each.amount()));
                if (each.priceTicks() != 0) {
                    json.writeStringField("price", price(each));
                }
                json.writeStringField("askedBy", each.person());
                json.writeStringField("reason", each.reason());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        return text.toString();
    }

    private void start(JsonGenerator json, int accountId, int shardId, String asset) throws IOException {
        json.writeStartObject();
        json.writeNumberField("account", accountId);
        json.writeStringField(shardId == Directory.NO_SHARD ? "asset" : "shard", name(shardId, asset));
    }

    private List<LedgerReader.Balance> balances() {
        return ledger.balances().stream()
                .sorted(Comparator.comparingInt(LedgerReader.Balance::accountId)
                        .thenComparing(LedgerReader.Balance::asset))
                .toList();
    }

    private String name(int shardId, String asset) {
        final Directory.Shard shard = directory.findShard(shardId);
        return shard == null ? asset : shard.name();
    }

    private String amount(int shardId, long amount) {
        return amount(shardId, BigInteger.valueOf(amount));
    }

    private String amount(int shardId, BigInteger amount) {
        final Directory.Shard shard = directory.findShard(shardId);
        final int exponent =
                shard == null ? Unit.money("").exponent() : shard.quantities().exponent();
        return new BigDecimal(amount, -exponent).stripTrailingZeros().toPlainString();
    }

    private String price(LedgerReader.Change change) {
        final Directory.Shard shard = directory.findShard(change.shardId());
        return Decimals.plain(
                change.priceTicks(), shard == null ? 0 : shard.prices().exponent());
    }
}
