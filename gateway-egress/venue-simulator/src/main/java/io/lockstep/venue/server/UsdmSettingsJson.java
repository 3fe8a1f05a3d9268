package io.lockstep.venue.server;

import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.UsdmSettings;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.margin.MarginBracket;
import io.lockstep.venue.exchange.service.Outcome;

/** Binance USD-M's shapes of what an account set for its positions. */
final class UsdmSettingsJson {
    private UsdmSettingsJson() {}

    static Json.Body account(PaperAccount account) {
        return Json.object(json -> {
            json.writeNumberField("feeTier", 0);
            json.writeBooleanField("canTrade", true);
            json.writeBooleanField("canDeposit", false);
            json.writeBooleanField("canWithdraw", false);
            json.writeBooleanField("dualSidePosition", account.settings().isHedged());
            json.writeNumberField("updateTime", 0);
            json.writeBooleanField("multiAssetsMargin", false);
            json.writeNumberField("tradeGroupId", -1);
        });
    }

    static Json.Body symbols(Outcome.SymbolSettings settings) {
        return CommonJson.array(settings.listings().stream()
                .map(listing -> symbol(settings.account().settings(), listing)));
    }

    private static Json.Body symbol(UsdmSettings settings, Listing listing) {
        return Json.object(json -> {
            json.writeStringField("symbol", listing.symbol());
            json.writeStringField("marginType", settings.isIsolated(listing) ? "ISOLATED" : "CROSSED");
            json.writeBooleanField("isAutoAddMargin", false);
            json.writeNumberField("leverage", settings.leverage(listing));
            json.writeStringField("maxNotionalValue", Long.toString(MarginBracket.capUsdt(settings.leverage(listing))));
        });
    }

    static Json.Body leverageEvent(PaperAccount account, Listing listing, long timeMs) {
        final int leverage = account.settings().leverage(listing);
        return Json.object(json -> {
            json.writeStringField("e", "ACCOUNT_CONFIG_UPDATE");
            json.writeNumberField("E", timeMs);
            json.writeNumberField("T", timeMs);
            json.writeObjectFieldStart("ac");
            json.writeStringField("s", listing.symbol());
            json.writeNumberField("l", leverage);
            json.writeEndObject();
        });
    }
}
