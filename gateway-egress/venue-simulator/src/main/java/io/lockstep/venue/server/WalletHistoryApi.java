package io.lockstep.venue.server;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.face.Row;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The history of the spot wallet. The paper venue has deposits and withdrawals, so the other lists are empty. */
record WalletHistoryApi(PaperVenue venue) {
    private static final DateTimeFormatter UTC =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);

    /** Null if the operation is none of these. */
    Json.@Nullable Body list(String operation, String apiKey, Parameters parameters) {
        return switch (operation) {
            case "GET capital/deposit/hisrec" -> transfers(apiKey, parameters, 1);
            case "GET capital/withdraw/history" -> transfers(apiKey, parameters, -1);
            case "GET convert/tradeFlow" -> new Row().list("list", List.of()).flag("moreData", false);
            case "GET asset/transfer" -> new Row().number("total", 0);
            case "GET sub-account/transfer/subUserHistory" -> CommonJson.EMPTY_LIST;
            default -> null;
        };
    }

    private Json.Body transfers(String apiKey, Parameters parameters, int sign) {
        final PaperAccount account = venue.orders().findAccount(apiKey);
        final long startMs = time(parameters.find("startTime"), 0);
        final long endMs = time(parameters.find("endTime"), Long.MAX_VALUE);
        return account == null
                ? CommonJson.EMPTY_LIST
                : json -> {
                    json.writeStartArray();
                    for (final Fact.Transferred each : account.transfers().reversed()) {
                        final long timeMs = VenueTime.toMs(each.timeNs());
                        if (each.market() == Market.SPOT
                                && each.units().signum() == sign
                                && timeMs >= startMs
                                && timeMs <= endMs) {
                            row(each, timeMs).write(json);
                        }
                    }
                    json.writeEndArray();
                };
    }

    private static long time(@Nullable String text, long otherwise) {
        return text != null && text.matches("[0-9]{1,18}") ? Long.parseLong(text) : otherwise;
    }

    private static Row row(Fact.Transferred transfer, long timeMs) {
        final Row row = new Row()
                .put("id", transfer.transactionId())
                .put("coin", transfer.asset())
                .put("amount", Decimals.money(transfer.units().abs()))
                .number("walletType", 0);
        return transfer.units().signum() > 0
                ? row.number("status", 1).number("insertTime", timeMs).number("completeTime", timeMs)
                : row.number("status", 6)
                        .put("transactionFee", "0")
                        .put("applyTime", UTC.format(Instant.ofEpochMilli(timeMs)));
    }
}
