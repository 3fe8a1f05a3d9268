package io.lockstep.archivetools.metrics;

/**
 * A shard's position from its first fill until it is flat or reversed. Amounts are in 10^-8 of the instrument's settlement
 * asset.
 *
 * @param exitNs 0 while the trade is open
 * @param mostLots the largest size of the position
 * @param totalLots the sum of all entries, to which the average prices refer
 * @param entryTicks average entry price
 * @param exitTicks average exit price; a quantity that is still open counts at the last mid price
 * @param profitUnits realised PnL, after fees and funding
 * @param feesUnits fees paid, which are included in the profit
 * @param unrealisedUnits PnL of the quantity that is still open, at the last mid price
 * @param entryReason what the strategy passed to {@code because} for the entry; may be empty
 * @param exitReason the same for the last exit order; the exit type if the strategy gave no reason
 */
public record Trade(
        int shardId,
        boolean isLong,
        long entryNs,
        long exitNs,
        long mostLots,
        long totalLots,
        double entryTicks,
        double exitTicks,
        long profitUnits,
        long feesUnits,
        long unrealisedUnits,
        String entryReason,
        String exitReason,
        ExitType exitType) {
    public boolean isOpen() {
        return exitType == ExitType.OPEN;
    }
}
