package io.lockstep.archivetools.metrics;

/** Accumulates the fills and funding payments of one trade. */
final class OpenTrade {
    private final Fill entry;
    private Fill exit;
    private long lots;
    private long maxLots;
    private long openedLots;
    private double openedTicks;
    private double closedTicks;
    private long profitUnits;
    private long feesUnits;

    OpenTrade(Fill entry) {
        this.entry = entry;
        exit = entry;
    }

    boolean isLong() {
        return entry.isBuy();
    }

    /** The open quantity, without sign. */
    long lots() {
        return lots;
    }

    void open(Fill fill, long moreLots, long fees) {
        lots += moreLots;
        maxLots = Math.max(maxLots, lots);
        openedLots += moreLots;
        openedTicks += (double) moreLots * fill.priceTicks();
        pay(fees);
    }

    void close(Fill fill, long lessLots, long fees) {
        lots -= lessLots;
        closedTicks += (double) lessLots * fill.priceTicks();
        profitUnits += fill.realisedUnits();
        exit = fill;
        pay(fees);
    }

    private void pay(long fees) {
        profitUnits -= fees;
        feesUnits += fees;
    }

    void fund(long receivedUnits) {
        profitUnits += receivedUnits;
    }

    /** A closed trade can still receive funding, which the venue reports with a delay. */
    boolean isClosed() {
        return lots == 0;
    }

    Trade asClosed() {
        final String reason = exit.reason().isEmpty() ? exit.exitType().label() : exit.reason();
        return asTrade(exit.timeNs(), closedTicks, 0, reason, exit.exitType());
    }

    Trade asOpen(long midTicks, long unrealisedUnits) {
        return asTrade(0, closedTicks + (double) lots * midTicks, unrealisedUnits, "", ExitType.OPEN);
    }

    private Trade asTrade(long exitNs, double exitSumTicks, long unrealisedUnits, String exitReason, ExitType type) {
        return new Trade(
                entry.shardId(),
                isLong(),
                entry.timeNs(),
                exitNs,
                maxLots,
                openedLots,
                openedTicks / openedLots,
                exitSumTicks / openedLots,
                profitUnits,
                feesUnits,
                unrealisedUnits,
                entry.reason(),
                exitReason,
                type);
    }
}
