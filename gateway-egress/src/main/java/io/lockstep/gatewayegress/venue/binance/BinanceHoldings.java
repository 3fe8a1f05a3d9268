package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.codecs.Decimals;
import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** Balances and positions, as Binance's two venues tell of them over REST. */
final class BinanceHoldings {
    private static final int UNIT_EXPONENT = -8;

    private BinanceHoldings() {}

    /** {@code GET /api/v3/account}: one document, with all balances in it. */
    static List<VenueBalance> spotBalances(List<FlatJson> documents, Skipping skipping) throws IOException {
        return FlatJson.only(documents)
                .present(
                        "balances",
                        (json, p) -> skipping.read(Kind.BALANCE, json.find(p + "asset"), () -> spotBalance(json, p)));
    }

    private static VenueBalance spotBalance(FlatJson account, String p) throws IOException {
        final long freeUnits = VenueBalance.units(account.text(p + "free"));
        final BigInteger walletUnits = VenueBalance.exactUnits(account.text(p + "free"))
                .add(VenueBalance.exactUnits(account.text(p + "locked")));
        return new VenueBalance(account.text(p + "asset"), walletUnits, freeUnits, time(account));
    }

    /** {@code GET /fapi/v3/balance}: a document for each asset. */
    static List<VenueBalance> usdmBalances(List<FlatJson> documents, Skipping skipping) throws IOException {
        final List<VenueBalance> balances = new ArrayList<>();
        for (final FlatJson balance : documents) {
            skipping.read(
                            Kind.BALANCE,
                            balance.find("asset"),
                            () -> new VenueBalance(
                                    balance.text("asset"),
                                    VenueBalance.exactUnits(balance.text("balance")),
                                    VenueBalance.units(balance.text("availableBalance")),
                                    time(balance)))
                    .ifPresent(balances::add);
        }
        return balances;
    }

    /** {@code GET /fapi/v3/positionRisk}: a document for each position. */
    static List<VenuePosition> positions(List<FlatJson> documents, Skipping skipping) throws IOException {
        final List<VenuePosition> positions = new ArrayList<>();
        for (final FlatJson position : documents) {
            skipping.read(
                            Kind.POSITION,
                            position.find("symbol"),
                            () -> new VenuePosition(
                                    position.text("symbol"),
                                    side(position.text("positionSide")),
                                    units(position.text("positionAmt")),
                                    time(position)))
                    .ifPresent(positions::add);
        }
        return positions;
    }

    /** Spot's {@code outboundAccountPosition}. */
    static List<VenueBalance> streamBalances(FlatJson json, String p, Skipping skipping) throws IOException {
        final long timeNs = json.timeNs(p + "u");
        return json.present(
                p + "B",
                (_, each) -> skipping.read(Kind.BALANCE, json.find(each + "a"), () -> {
                    final String free = json.text(each + "f");
                    final BigInteger walletUnits =
                            VenueBalance.exactUnits(free).add(VenueBalance.exactUnits(json.text(each + "l")));
                    return new VenueBalance(json.text(each + "a"), walletUnits, VenueBalance.units(free), timeNs);
                }));
    }

    /** The positions in USD-M's {@code ACCOUNT_UPDATE}; there may be none. */
    static List<VenuePosition> streamPositions(FlatJson json, Skipping skipping) throws IOException {
        final long timeNs = json.timeNs("T");
        final List<VenuePosition> positions = new ArrayList<>();
        for (int i = 0; i < json.size("a.P"); i++) {
            final String each = "a.P." + i + ".";
            skipping.read(
                            Kind.POSITION,
                            json.find(each + "s"),
                            () -> new VenuePosition(
                                    json.text(each + "s"),
                                    side(json.text(each + "ps")),
                                    units(json.text(each + "pa")),
                                    timeNs))
                    .ifPresent(positions::add);
        }
        return positions;
    }

    private static VenuePosition.Side side(String side) throws IOException {
        return switch (side) {
            case "BOTH" -> VenuePosition.Side.BOTH;
            case "LONG" -> VenuePosition.Side.LONG;
            case "SHORT" -> VenuePosition.Side.SHORT;
            default -> throw new IOException("unknown position side " + side);
        };
    }

    private static long time(FlatJson json) throws IOException {
        return json.has("updateTime") ? json.timeNs("updateTime") : 0;
    }

    private static long units(String amount) throws IOException {
        final long units = Decimals.parse(amount, UNIT_EXPONENT);
        if (units == Decimals.INVALID) {
            throw new IOException("invalid asset amount: " + amount);
        }
        return units;
    }
}
