package io.lockstep.archivetools.metrics;

/**
 * One execution of an order.
 *
 * @param lots positive for a purchase, negative for a sale
 * @param feeUnits in 10^-8 of the instrument's settlement asset; negative is a rebate
 * @param realisedUnits PnL that this fill realised, before its fee
 * @param positionLots the position after the fill
 * @param exitType what this fill counts as if it closes a trade
 * @param reason what the strategy passed to {@code because} when it proposed the order; may be empty
 */
public record Fill(
        int shardId,
        long timeNs,
        long orderId,
        long lots,
        long priceTicks,
        boolean isMaker,
        long feeUnits,
        long realisedUnits,
        long positionLots,
        ExitType exitType,
        String reason) {
    public boolean isBuy() {
        return lots > 0;
    }
}
