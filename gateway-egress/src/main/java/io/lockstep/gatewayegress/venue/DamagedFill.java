package io.lockstep.gatewayegress.venue;

import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The readable part of an unreadable listed fill. That includes at least its trade id, by which the engine detects duplicates.
 *
 * @param trade an unreadable price, quantity, fee or time is 0
 */
public record DamagedFill(String symbol, VenueTrade trade, boolean hasFee) {
    /**
     * The share of a spot purchase that counts as its fee if that is unreadable. It exceeds every usual fee, because a venue rejects a
     * stop for more coins than the wallet holds.
     */
    private static final BigDecimal ASSUMED_FEE = new BigDecimal("0.01");

    private static final Pattern FEE_FIELD = Pattern.compile("fee|commission", Pattern.CASE_INSENSITIVE);

    /** A valid price or quantity that is read as 0. */
    public static final String NO_AMOUNT = "0." + "0".repeat(29) + "1";

    /** The row is skipped like any unreadable one, and the listener also gets the rest of it. */
    static final class Found extends IOException {
        private static final long serialVersionUID = 1;

        final transient DamagedFill fill;

        private Found(IOException cause, DamagedFill fill) {
            super(cause.getMessage(), cause);
            this.fill = fill;
        }
    }

    /**
     * Returns the exception with which to skip a row.
     *
     * @param blanks a valid value for each field but the trade id, with "0" for the order id. A fee follows its asset
     */
    public static IOException salvage(
            IOException cause,
            FlatJson json,
            String p,
            VenueShard shard,
            List<Map.Entry<String, String>> blanks,
            FlatJson.Element<VenueTrade> reader) {
        final Map<String, String> replaced = new HashMap<>();
        blanks.forEach(blank -> replaced.put(blank.getKey(), blank.getValue()));
        try {
            for (final Map.Entry<String, String> blank : blanks) {
                replaced.remove(blank.getKey());
                try {
                    reader.read(json.with(p, replaced), p);
                } catch (IOException _) {
                    replaced.put(blank.getKey(), blank.getValue());
                }
            }
            final boolean hasFee = replaced.keySet().stream().noneMatch(FEE_FIELD.asPredicate());
            return new Found(cause, new DamagedFill(shard.symbol(), reader.read(json.with(p, replaced), p), hasFee));
        } catch (IOException _) {
            return cause;
        }
    }

    public boolean hasOrderId() {
        final VenueTrade.OriginalIds ids = trade.originalIds();
        return ids == null ? trade.venueOrderId() != 0 : !ids.order().equals("0");
    }

    public boolean hasQuantity() {
        return trade.exactLots().signum() > 0;
    }

    /** Takes what is missing from the order's report. */
    public VenueTrade complete(VenueShard shard, VenueOrder order, VenueOrder.Traded traded, BigDecimal lots) {
        final BigDecimal averageTicks = traded.averagePrice().movePointLeft(shard.priceExponent());
        final boolean mayHavePaidCoins = !hasFee
                && shard.isSpot()
                && traded.side() == Side.BUY
                && (trade.feeAsset().isEmpty() || trade.feeAsset().equals(shard.baseAsset()));
        return new VenueTrade(
                order.clientOrderId(),
                order.venueOrderId(),
                trade.tradeId(),
                traded.side(),
                trade.priceTicks() > 0 ? trade.priceTicks() : Math.round(averageTicks.doubleValue()),
                lots.longValue(),
                mayHavePaidCoins ? assumedFeeUnits(shard, lots) : trade.feeUnits(),
                mayHavePaidCoins ? shard.baseAsset() : trade.feeAsset(),
                trade.isMaker(),
                trade.venueTimeNs() > 0 ? trade.venueTimeNs() : traded.updatedNs(),
                order.origin(),
                trade.originalIds(),
                lots.remainder(BigDecimal.ONE)
                        .movePointRight(ExecutionReport.FRACTION_DIGITS)
                        .longValue());
    }

    private static long assumedFeeUnits(VenueShard shard, BigDecimal lots) {
        return lots.multiply(ASSUMED_FEE)
                .movePointRight(shard.quantityExponent() + 8)
                .setScale(0, RoundingMode.CEILING)
                .longValue();
    }
}
