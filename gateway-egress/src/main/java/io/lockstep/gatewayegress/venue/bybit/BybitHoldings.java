package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.codecs.venue.TextIds;
import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.TradePayment;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueFunding;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.AssetNames;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the balances, positions and transaction log of a unified account. */
final class BybitHoldings {
    /** The execution list has these. */
    private static final Set<String> FILL_TYPES = Set.of("TRADE", "LIQUIDATION", "ADL", "DELIVERY");

    private BybitHoldings() {}

    /** Borrowed coins do not count. On spot, locked funds count as available, because no event reports their release. */
    static List<VenueBalance> balances(FlatJson body, BybitDialect dialect, Skipping skipping) throws IOException {
        return body.present(
                "result.list.0.coin",
                (json, p) -> skipping.read(Kind.BALANCE, json.find(p + "coin"), () -> balance(json, p, dialect)));
    }

    private static VenueBalance balance(FlatJson json, String p, BybitDialect dialect) throws IOException {
        final BigDecimal wallet = VenueNumbers.decimal(json.text(p + "walletBalance"))
                .subtract(BybitDialect.amount(json, p + "spotBorrow"));
        BigDecimal available = wallet.subtract(BybitDialect.amount(json, p + "locked"));
        if (dialect == BybitDialect.LINEAR) {
            available = available.add(BybitDialect.amount(json, p + "unrealisedPnl"));
            for (final String used : List.of("totalPositionIM", "totalOrderIM")) {
                available = available.subtract(BybitDialect.amount(json, p + used));
            }
        }
        final VenueBalance balance = new VenueBalance(
                json.text(p + "coin"),
                VenueBalance.exactUnits(wallet.toPlainString()),
                VenueBalance.units(available.max(BigDecimal.ZERO).toPlainString()),
                0);
        return dialect == BybitDialect.SPOT ? balance.withAllAvailable() : balance;
    }

    static Optional<VenuePosition> position(FlatJson json, String p) throws IOException {
        final long units = VenueNumbers.units(json.text(p + "size"));
        if (units == 0) {
            return Optional.empty();
        }
        final VenuePosition.Side side = switch (json.text(p + "positionIdx")) {
            case "0" -> VenuePosition.Side.BOTH;
            case "1" -> VenuePosition.Side.LONG;
            case "2" -> VenuePosition.Side.SHORT;
            default -> throw new IOException("unknown positionIdx " + json.text(p + "positionIdx"));
        };
        final long signedUnits = switch (json.text(p + "side")) {
            case "Buy" -> units;
            case "Sell" -> -units;
            default -> throw new IOException("unknown side " + json.text(p + "side"));
        };
        return Optional.of(
                new VenuePosition(json.text(p + "symbol"), side, signedUnits, json.timeNs(p + "updatedTime")));
    }

    /** The key does not rely on the rows of one transaction having different ids. */
    static Optional<VenueBooking> booking(FlatJson json, String p) throws IOException {
        return FILL_TYPES.contains(json.text(p + "type")) ? Optional.empty() : row(json, p, "");
    }

    /** Also reads trades. Spot and linear share symbols, so those of another category get its name as a prefix. */
    static Optional<VenueBooking> row(FlatJson json, String p, String ownCategory) throws IOException {
        final String type = AssetNames.symbol(json.text(p + "type"));
        final long units = VenueNumbers.units(json.text(p + "change"));
        if (units == 0) {
            return Optional.empty();
        }
        final String asset = AssetNames.checked(json.text(p + "currency"));
        final long timeNs = json.timeNs(p + "transactionTime");
        final long id =
                TextIds.number(BybitDialect.withDigit(json.text(p + "id")) + " " + asset + " " + units + " " + timeNs);
        if (FILL_TYPES.contains(type)) {
            final String category = json.optional(p + "category");
            if (!category.matches("[a-z]*")) {
                throw new IOException("invalid category " + category);
            }
            final String symbol = (category.equals(ownCategory) ? "" : category) + json.optional(p + "symbol");
            return Optional.of(new TradePayment(
                    symbol, asset, TextIds.number(id + " " + json.optional(p + "tradeId")), units, timeNs));
        }
        return Optional.of(
                type.equals("SETTLEMENT")
                        ? new VenueFunding(AssetNames.symbol(json.text(p + "symbol")), id, units, timeNs, asset)
                        : new VenueTransfer(asset, id, units, timeNs));
    }
}
