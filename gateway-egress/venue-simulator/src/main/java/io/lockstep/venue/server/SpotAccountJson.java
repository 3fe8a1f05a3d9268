package io.lockstep.venue.server;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.venue.exchange.account.Execution;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.service.Outcome;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/** Binance spot's shapes of what an account holds, and of what its trades cost. */
final class SpotAccountJson {
    /** A commission of 1 is a hundredth of a percent. */
    private static final int PPM_OF_COMMISSION = 100;

    private SpotAccountJson() {}

    static Json.Body account(Outcome.Standing standing) {
        final PaperAccount account = standing.account();
        return Json.object(json -> {
            json.writeNumberField("makerCommission", standing.fees().spotMakerPpm() / PPM_OF_COMMISSION);
            json.writeNumberField("takerCommission", standing.fees().spotTakerPpm() / PPM_OF_COMMISSION);
            json.writeNumberField("buyerCommission", 0);
            json.writeNumberField("sellerCommission", 0);
            rates(
                    json,
                    "commissionRates",
                    standing.fees().spotMakerPpm(),
                    standing.fees().spotTakerPpm());
            json.writeBooleanField("canTrade", true);
            json.writeBooleanField("canWithdraw", false);
            json.writeBooleanField("canDeposit", false);
            json.writeBooleanField("brokered", false);
            json.writeBooleanField("requireSelfTradePrevention", false);
            json.writeBooleanField("preventSor", false);
            json.writeNumberField("updateTime", account.updatedMs(Market.SPOT));
            json.writeStringField("accountType", "SPOT");
            json.writeArrayFieldStart("balances");
            for (final Map.Entry<String, BigInteger> balance : account.balances(Market.SPOT)) {
                if (balance.getValue().signum() == 0 && !standing.withZeros()) {
                    continue;
                }
                json.writeStartObject();
                json.writeStringField("asset", balance.getKey());
                final long lockedUnits = account.lockedUnits(balance.getKey());
                json.writeStringField(
                        "free", Decimals.money(balance.getValue().subtract(BigInteger.valueOf(lockedUnits))));
                json.writeStringField("locked", Decimals.money(lockedUnits));
                json.writeEndObject();
            }
            json.writeEndArray();
            CommonJson.strings(json, "permissions", "SPOT");
        });
    }

    /** Makers and takers pay, buyers and sellers as such nothing, and there is no discount. */
    static Json.Body commission(Outcome.Commission commission) {
        return Json.object(json -> {
            json.writeStringField("symbol", commission.listing().symbol());
            final Fees fees = commission.fees();
            rates(json, "standardCommission", fees.makerPpm(Market.SPOT), fees.takerPpm(Market.SPOT));
            rates(json, "specialCommission", 0, 0);
            rates(json, "taxCommission", 0, 0);
            noDiscount(json);
        });
    }

    /** The same of an order that is only tried. */
    static Json.Body commission(Fees fees) {
        return Json.object(json -> {
            for (final String kind : new String[] {"standard", "special", "tax"}) {
                final boolean isPaid = kind.equals("standard");
                json.writeObjectFieldStart(kind + "CommissionForOrder");
                json.writeStringField("maker", CommonJson.ppm(isPaid ? fees.makerPpm(Market.SPOT) : 0));
                json.writeStringField("taker", CommonJson.ppm(isPaid ? fees.takerPpm(Market.SPOT) : 0));
                json.writeEndObject();
            }
            noDiscount(json);
        });
    }

    private static void noDiscount(JsonGenerator json) throws IOException {
        json.writeObjectFieldStart("discount");
        json.writeBooleanField("enabledForAccount", false);
        json.writeBooleanField("enabledForSymbol", false);
        json.writeStringField("discountAsset", "BNB");
        json.writeStringField("discount", CommonJson.ppm(0));
        json.writeEndObject();
    }

    private static void rates(JsonGenerator json, String name, long makerPpm, long takerPpm) throws IOException {
        json.writeObjectFieldStart(name);
        json.writeStringField("maker", CommonJson.ppm(makerPpm));
        json.writeStringField("taker", CommonJson.ppm(takerPpm));
        json.writeStringField("buyer", CommonJson.ppm(0));
        json.writeStringField("seller", CommonJson.ppm(0));
        json.writeEndObject();
    }

    /** What the account has of the two assets now. */
    static Json.Body balances(Execution execution, PaperAccount account) {
        final Listing listing = execution.order().listing();
        return balances(
                account, List.of(listing.rules().baseAsset(), listing.rules().quoteAsset()), execution.timeNs());
    }

    /** The event of a deposit or withdrawal. */
    static Json.Body transfer(Fact.Transferred transfer) {
        return Json.object(json -> {
            json.writeStringField("e", "balanceUpdate");
            json.writeNumberField("E", VenueTime.toMs(transfer.timeNs()));
            json.writeStringField("a", transfer.asset());
            json.writeStringField("d", Decimals.money(transfer.units()));
            json.writeNumberField("T", VenueTime.toMs(transfer.timeNs()));
        });
    }

    static Json.Body balances(PaperAccount account, List<String> assets, long timeNs) {
        final long timeMs = VenueTime.toMs(timeNs);
        return Json.object(json -> {
            json.writeStringField("e", "outboundAccountPosition");
            json.writeNumberField("E", timeMs);
            json.writeNumberField("u", timeMs);
            json.writeArrayFieldStart("B");
            for (final String asset : assets) {
                final long lockedUnits = account.lockedUnits(asset);
                json.writeStartObject();
                json.writeStringField("a", asset);
                json.writeStringField(
                        "f",
                        Decimals.money(
                                account.exactBalance(Market.SPOT, asset).subtract(BigInteger.valueOf(lockedUnits))));
                json.writeStringField("l", Decimals.money(lockedUnits));
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }
}
