package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** What the account has, as REST answers tell it. */
final class OkxHoldings {
    private OkxHoldings() {}

    /**
     * {@code GET /api/v5/account/balance}: one account, with a list of its assets. On spot what open orders lock counts as
     * available: the venue does not say by itself when it is free again.
     */
    static List<VenueBalance> balances(FlatJson body, boolean isSpot, Skipping skipping) throws IOException {
        return body
                .present(
                        "data.0.details",
                        (json, p) -> skipping.read(Kind.BALANCE, json.find(p + "ccy"), () -> balance(json, p)))
                .stream()
                .map(balance -> isSpot ? balance.withAllAvailable() : balance)
                .toList();
    }

    private static VenueBalance balance(FlatJson json, String p) throws IOException {
        return new VenueBalance(
                json.text(p + "ccy"),
                VenueBalance.exactUnits(wallet(json, p)),
                VenueBalance.units(json.text(p + "availBal")),
                json.timeNs(p + "uTime"));
    }

    /** An item of {@code GET /api/v5/account/positions}: in contracts. */
    static VenuePosition position(FlatJson json, String p) throws IOException {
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

    /** The cash balance lacks the margin of isolated positions, which is their equity less their unrealised PnL. */
    private static String wallet(FlatJson json, String p) throws IOException {
        final BigDecimal margin = amount(json, p + "isoEq").subtract(amount(json, p + "isoUpl"));
        return margin.signum() == 0
                ? json.text(p + "cashBal")
                : VenueNumbers.decimal(json.text(p + "cashBal"))
                        .add(margin)
                        .setScale(8, RoundingMode.HALF_EVEN)
                        .toPlainString();
    }

    /** An empty field is 0. */
    static BigDecimal amount(FlatJson json, String path) throws IOException {
        return json.optional(path).isEmpty() ? BigDecimal.ZERO : VenueNumbers.decimal(json.text(path));
    }
}
