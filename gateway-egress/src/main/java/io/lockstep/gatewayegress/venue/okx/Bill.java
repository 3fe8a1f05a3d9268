package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.venue.TradePayment;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueFunding;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.AssetNames;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Something that changed what the account has of an asset: a trade, or whatever else. All kinds are numbered together. */
record Bill(String kind, long units, VenueBooking booking) {
    /** Trades, delivery, liquidation, deleveraging, hedges of the venue's, block and spread trades: the list of fills has them. */
    private static final Set<String> OF_TRADES = Set.of("2", "3", "5", "9", "13", "14", "24");

    private static final String FUNDING = "8";

    /**
     * Others that an account without options has: transfers, funding, repayment, interest, clawback, conversions, transfers of
     * bots, settlement, shares of profit.
     */
    static final List<String> OTHERS =
            List.of("1", FUNDING, "4", "7", "10", "11", "12", "22", "27", "28", "29", "30", "34", "250", "251");

    static Bill read(FlatJson json, String p) throws IOException {
        final String kind = Long.toString(json.number(p + "type"));
        // An isolated position has its own balance, which counts as part of the wallet.
        final BigDecimal isolated = json.optional(p + "mgnMode").equals("isolated")
                ? OkxHoldings.amount(json, p + "posBalChg")
                : BigDecimal.ZERO;
        final long units = VenueNumbers.units(
                VenueNumbers.decimal(json.text(p + "balChg")).add(isolated).toPlainString());
        final long id = json.number(p + "billId");
        final long timeNs = json.timeNs(p + "ts");
        final String asset = OkxDialect.asset(json.text(p + "ccy"));
        if (OF_TRADES.contains(kind)) {
            return new Bill(kind, units, new TradePayment(json.optional(p + "instId"), asset, id, units, timeNs));
        }
        return new Bill(
                kind,
                units,
                kind.equals(FUNDING)
                        ? new VenueFunding(AssetNames.symbol(json.text(p + "instId")), id, units, timeNs, asset)
                        : new VenueTransfer(asset, id, units, timeNs));
    }

    /** What was booked beside trades, oldest first. */
    static List<VenueBooking> bookings(List<Bill> bills) {
        return statement(
                bills.stream().filter(bill -> !OF_TRADES.contains(bill.kind)).toList());
    }

    static List<VenueBooking> statement(List<Bill> bills) {
        return bills.stream()
                .filter(bill -> bill.units != 0)
                .map(Bill::booking)
                .distinct()
                .sorted(Comparator.comparingLong(VenueBooking::transactionId))
                .toList();
    }
}
