package io.lockstep.venue.server;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.service.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What is the same for every account, and still is told to accounts only. */
final class GeneralApi {
    private final PaperVenue venue;
    private final Restrictions restrictions;

    GeneralApi(PaperVenue venue, Restrictions restrictions) {
        this.restrictions = restrictions;
        this.venue = venue;
    }

    /**
     * What an operation of a market answers.
     *
     * @return null where it is none of these
     */
    @Nullable
    Outcome ask(Market market, String operation, Parameters parameters) {
        return market == Market.SPOT ? null : ofUsdm(operation, parameters);
    }

    private @Nullable Outcome ofUsdm(String operation, Parameters parameters) {
        return switch (operation) {
            case "GET multiAssetsMargin" -> flag("multiAssetsMargin");
            case "POST multiAssetsMargin" ->
                switchedOff(parameters, "multiAssetsMargin", new Outcome.Refused(VenueError.USDM_ASSET_MODE_SAME));
            case "GET feeBurn" -> flag("feeBurn");
            case "POST feeBurn" -> switchedOff(parameters, "feeBurn", new Outcome.Done());
            // there is no deleveraging queue, and margin is cross
            case "GET adlQuantile", "GET positionMargin/history" -> new Outcome.Told(CommonJson.EMPTY_LIST);
            case "POST positionMargin" -> new Outcome.Refused(VenueError.USDM_NOT_ISOLATED);
            case "GET leverageBracket" -> brackets(parameters);
            default -> null;
        };
    }

    private static Outcome flag(String name) {
        return new Outcome.Told(Json.object(json -> json.writeBooleanField(name, false)));
    }

    /** It is off, and cannot be switched on. */
    private static Outcome switchedOff(Parameters parameters, String name, Outcome ifOff) {
        return parameters.isTrue(name) ? new Outcome.Refused(VenueError.UNSUPPORTED_OPERATION) : ifOff;
    }

    private Outcome brackets(Parameters parameters) {
        final String symbol = parameters.find("symbol");
        if (symbol == null) {
            return new Outcome.Told(UsdmAccountJson.brackets(venue.listings().in(Market.USDM)));
        }
        final Listing listing = venue.listings().find(Market.USDM, symbol);
        return listing == null
                ? new Outcome.Refused(VenueError.INVALID_SYMBOL)
                : new Outcome.Told(UsdmAccountJson.brackets(List.of(listing)));
    }

    /**
     * What some clients ask of the wallet, which is not played here: there is nothing in it.
     *
     * @return null where the operation is none of these
     */
    Json.@Nullable Body ofWallet(String operation) {
        return switch (operation) {
            case "GET asset/assetDetail" -> Json.object(_ -> {});
            case "GET capital/config/getall", "GET margin/allPairs", "GET margin/allAssets", "GET asset/tradeFee" ->
                CommonJson.EMPTY_LIST;
            case "GET account/apiRestrictions" ->
                Json.object(json -> {
                    json.writeBooleanField("ipRestrict", restrictions.isKeyIpRestricted());
                    json.writeBooleanField("enableReading", true);
                    json.writeBooleanField("enableSpotAndMarginTrading", restrictions.keyMayTrade());
                    json.writeBooleanField("enableFutures", restrictions.keyMayTrade());
                    json.writeBooleanField("enableWithdrawals", restrictions.keyMayWithdraw());
                    if (venue.keyExpiryMs() != 0) {
                        json.writeNumberField("tradingAuthorityExpirationTime", venue.keyExpiryMs());
                    }
                });
            case "GET system/status" ->
                Json.object(json -> {
                    json.writeNumberField("status", 0);
                    json.writeStringField("msg", "normal");
                });
            default -> null;
        };
    }
}
