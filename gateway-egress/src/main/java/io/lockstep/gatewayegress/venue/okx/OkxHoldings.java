package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.util.List;

/** What the account has, as REST answers tell it. */
final class OkxHoldings {
    private OkxHoldings() {}

    /**
     * {@code GET /api/v5/account/balance}: one account, with a list of its assets. On spot what open orders lock counts as
     * available: the venue does not say by itself when it is free again.
     */
    static List<VenueBalance> balances(FlatJson body, boolean isSpot) throws IOException {
        final List<VenueBalance> balances = body.list(
                "data.0.details",
                (json, p) -> new VenueBalance(
                        json.text(p + "ccy"),
                        VenueBalance.exactUnits(json.text(p + "cashBal")),
                        VenueBalance.units(json.text(p + "availBal")),
                        json.timeNs(p + "uTime")));
        return isSpot ? balances.stream().map(VenueBalance::withAllAvailable).toList() : balances;
    }

    /** {@code GET /api/v5/account/positions}: in contracts. */
    static List<VenuePosition> positions(FlatJson body) throws IOException {
        return body.list("data", OkxHoldings::position);
    }

    private static VenuePosition position(FlatJson json, String p) throws IOException {
        final VenuePosition.Side side = side(json.text(p + "posSide"));
        final long units = VenueNumbers.units(json.text(p + "pos"));
        return new VenuePosition(
                json.text(p + "instId"),
                side,
                side == VenuePosition.Side.SHORT ? -units : units, // there both directions count up
                json.timeNs(p + "uTime"));
    }

    private static VenuePosition.Side side(String side) throws IOException {
        return switch (side) {
            case "net" -> VenuePosition.Side.BOTH;
            case "long" -> VenuePosition.Side.LONG;
            case "short" -> VenuePosition.Side.SHORT;
            default -> throw new IOException("unknown position side " + side);
        };
    }
}
