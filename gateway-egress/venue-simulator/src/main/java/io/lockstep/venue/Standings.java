package io.lockstep.venue;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.listing.Market;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * What every account has, as lines behind the ledger's: {@code balance} with {@code account}, {@code market}, {@code asset}
 * and {@code amount}; {@code position} with {@code account}, {@code market}, {@code symbol}, {@code quantity} (bought less
 * sold) and {@code open} (orders on the book); {@code insurance} with {@code asset} and {@code amount}, which the insurance
 * fund won by taking positions over.
 */
final class Standings {
    private final String exchange;

    private Standings(String exchange) {
        this.exchange = exchange;
    }

    /** @param exchange added to each line, unless it is empty */
    static Json.Body of(PaperVenue venue, String exchange) {
        return new Standings(exchange).lines(venue);
    }

    private void endLine(JsonGenerator json) throws IOException {
        if (!exchange.isEmpty()) {
            json.writeStringField("exchange", exchange);
        }
        json.writeEndObject();
        json.writeRaw('\n');
    }

    private Json.Body lines(PaperVenue venue) {
        return json -> {
            json.setRootValueSeparator(null);
            for (final PaperAccount account : venue.orders().accounts()) {
                for (final Market market : Market.values()) {
                    for (final Map.Entry<String, BigInteger> each : balances(account, market)) {
                        balance(account, market, each.getKey(), each.getValue()).write(json);
                    }
                    for (final Holding each : account.holdings(market)) {
                        position(account, each).write(json);
                    }
                }
            }
            for (final Map.Entry<String, Long> each :
                    venue.orders().insuranceUnits().entrySet()) {
                insurance(each.getKey(), each.getValue()).write(json);
            }
        };
    }

    /** Of a wallet that both markets share, only spot tells. */
    private static Collection<Map.Entry<String, BigInteger>> balances(PaperAccount account, Market market) {
        return market == Market.USDM && account.isUnified() ? List.of() : account.balances(market);
    }

    private Json.Body insurance(String asset, long units) {
        return json -> {
            json.writeStartObject();
            json.writeStringField("fact", "insurance");
            json.writeStringField("asset", asset);
            json.writeStringField("amount", Decimals.money(units));
            endLine(json);
        };
    }

    private Json.Body balance(PaperAccount account, Market market, String asset, BigInteger units) {
        return json -> {
            json.writeStartObject();
            json.writeStringField("fact", "balance");
            json.writeStringField("account", account.name());
            json.writeStringField("market", market.name());
            json.writeStringField("asset", asset);
            json.writeStringField("amount", Decimals.money(units));
            endLine(json);
        };
    }

    private Json.Body position(PaperAccount account, Holding holding) {
        return json -> {
            json.writeStartObject();
            json.writeStringField("fact", "position");
            json.writeStringField("account", account.name());
            json.writeStringField("market", holding.listing().market().name());
            json.writeStringField("symbol", holding.listing().symbol());
            json.writeStringField("quantity", holding.listing().quantity(holding.positionLots()));
            json.writeNumberField("open", holding.open().size());
            endLine(json);
        };
    }
}
