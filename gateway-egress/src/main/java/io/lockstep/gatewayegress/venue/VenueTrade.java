package io.lockstep.gatewayegress.venue;

import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.statemachine.wire.LotFractions;
import java.io.IOException;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * A fill of the account.
 *
 * @param clientOrderId empty if the venue reports only the order's number, or if the order has no name
 * @param venueOrderId 0 for a block trade, which has no order
 * @param tradeId rises, unless the venue has text ids; negative if the venue numbers the fill apart from the others
 * @param feeUnits in 10^-8 of the fee's asset
 * @param feeAsset empty if there is no fee
 * @param origin whether the venue itself closed a position
 * @param originalIds null unless the venue's ids are text
 * @param lotFraction the quantity beyond {@code quantityLots}, in 10^-12 of a lot
 */
public record VenueTrade(
        String clientOrderId,
        long venueOrderId,
        long tradeId,
        Side side,
        long priceTicks,
        long quantityLots,
        long feeUnits,
        String feeAsset,
        boolean isMaker,
        long venueTimeNs,
        FillOrigin origin,
        @Nullable OriginalIds originalIds,
        long lotFraction) {
    /** The texts from which {@code tradeId} and {@code venueOrderId} are derived. */
    public record OriginalIds(String trade, String order) {}

    /** With numeric ids. */
    public VenueTrade(
            String clientOrderId,
            long venueOrderId,
            long tradeId,
            Side side,
            long priceTicks,
            long quantityLots,
            long feeUnits,
            String feeAsset,
            boolean isMaker,
            long venueTimeNs,
            FillOrigin origin) {
        this(
                clientOrderId,
                venueOrderId,
                tradeId,
                side,
                priceTicks,
                quantityLots,
                feeUnits,
                feeAsset,
                isMaker,
                venueTimeNs,
                origin,
                null,
                0);
    }

    /** Of an order that somebody placed. */
    public VenueTrade(
            String clientOrderId,
            long venueOrderId,
            long tradeId,
            Side side,
            long priceTicks,
            long quantityLots,
            long feeUnits,
            String feeAsset,
            boolean isMaker,
            long venueTimeNs) {
        this(
                clientOrderId,
                venueOrderId,
                tradeId,
                side,
                priceTicks,
                quantityLots,
                feeUnits,
                feeAsset,
                isMaker,
                venueTimeNs,
                FillOrigin.ORDER);
    }

    /** False if its price is finer than the shard's ticks, or its quantity finer than a lot's fraction; that value is then 0. */
    public boolean isRepresentable() {
        return priceTicks > 0 && (quantityLots > 0 || lotFraction > 0);
    }

    public BigDecimal exactLots() {
        return LotFractions.lots(quantityLots, lotFraction);
    }

    /** For a stream, where such a fill is a malformed message: the history then reports it. */
    public VenueTrade requireRepresentable() throws IOException {
        if (!isRepresentable()) {
            throw new IOException("fill " + tradeId + " is not a positive number of ticks and lots");
        }
        return this;
    }

    /** Its place in the venue's history, from which {@link AccountQueries#trades} reads. */
    public long cursor() {
        return originalIds == null ? tradeId : venueTimeNs;
    }

    /** The same, now that it is known who made the order. */
    public VenueTrade madeBy(FillOrigin newOrigin) {
        return newOrigin == origin
                ? this
                : new VenueTrade(
                        clientOrderId,
                        venueOrderId,
                        tradeId,
                        side,
                        priceTicks,
                        quantityLots,
                        feeUnits,
                        feeAsset,
                        isMaker,
                        venueTimeNs,
                        newOrigin,
                        originalIds,
                        lotFraction);
    }

    /**
     * Venues list the fills of both position sides together. One of the other side becomes a placeholder without a quantity, which only
     * advances the shard's place in that list.
     *
     * @param positionSide the venue's name of the fill's side
     */
    public VenueTrade listedFor(VenueShard shard, @Nullable String positionSide) throws IOException {
        if (shard.positionSide() != PositionSide.NET
                && !String.valueOf(positionSide).matches("(?i)long|short|both|net")) {
            throw new IOException("unknown position side " + positionSide);
        }
        return shard.positionSide() == PositionSide.NET || shard.positionSide() == VenueShard.positionSide(positionSide)
                ? this
                : new VenueTrade("", 0, tradeId, side, 0, 0, 0, "", isMaker, venueTimeNs, origin, originalIds, 0);
    }

    public boolean isOfOtherSide() {
        return venueOrderId == 0 && quantityLots == 0 && priceTicks == 0;
    }
}
