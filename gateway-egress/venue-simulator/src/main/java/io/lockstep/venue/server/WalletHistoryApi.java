package io.lockstep.venue.server;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.request.Parameters;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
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
            case "GET convert/tradeFlow" ->
                Json.object(json -> {
                    json.writeArrayFieldStart("list");
                    json.writeEndArray();
                });
            case "GET asset/transfer" -> Json.object(json -> json.writeNumberField("total", 0));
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

    private static Json.Body row(Fact.Transferred transfer, long timeMs) {
        return Json.object(json -> {
            json.writeStringField("id", Long.toString(transfer.transactionId()));
            json.writeStringField("coin", transfer.asset());
            json.writeStringField("amount", Decimals.money(transfer.units().abs()));
            json.writeNumberField("walletType", 0);
            if (transfer.units().signum() > 0) {
                json.writeNumberField("status", 1);
                json.writeNumberField("insertTime", timeMs);
                json.writeNumberField("completeTime", timeMs);
            } else {
                json.writeNumberField("status", 6);
                json.writeStringField("transactionFee", "0");
                json.writeStringField("applyTime", UTC.format(Instant.ofEpochMilli(timeMs)));
            }
        });
    }
}
