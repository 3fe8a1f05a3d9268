package io.lockstep.statemachine.engine;

import org.jspecify.annotations.Nullable;

/** The gateways' send journals, and what gateways have found at the venues since the last {@link Recovery}. */
public final class RecoveryState {
    /** Reports for one account since the recovery began. */
    public static final class Findings {
        long fills;
        long unknownOpenOrders;
        boolean isCompared;

        public long fills() {
            return fills;
        }

        public long unknownOpenOrders() {
            return unknownOpenOrders;
        }

        /** Whether a balance or position was compared with the ledger. */
        public boolean isCompared() {
            return isCompared;
        }
    }

    private final Slots<long[]> journals = new Slots<>();
    private final Slots<Findings> findings = new Slots<>();

    /** All gateway ids with a known journal are below it. */
    public int gatewaysEnd() {
        return journals.end();
    }

    /** 0 if the gateway has never reported a journal. */
    public long journalSinceNs(int gatewayId) {
        final long[] sinceNs = journals.find(gatewayId);
        return sinceNs == null ? 0 : sinceNs[0];
    }

    public void setJournal(int gatewayId, long sinceNs) {
        if (journalSinceNs(gatewayId) != sinceNs) {
            journals.put(gatewayId, new long[] {sinceNs});
        }
    }

    /** All account ids with findings are below it. */
    public int accountsEnd() {
        return findings.end();
    }

    /** Null if there was no recovery since the account was defined. */
    public @Nullable Findings findings(int accountId) {
        return findings.find(accountId);
    }

    public void setFindings(int accountId, long fills, long unknownOpenOrders, boolean isCompared) {
        final Findings found = new Findings();
        found.fills = fills;
        found.unknownOpenOrders = unknownOpenOrders;
        found.isCompared = isCompared;
        findings.put(accountId, found);
    }

    public void onCompared(int accountId) {
        final Findings found = findings(accountId);
        if (found != null) {
            found.isCompared = true;
        }
    }

    /** Whether the account's holdings have not been compared with the venue since the last recovery began. */
    public boolean awaitsComparison(int accountId) {
        final Findings found = findings(accountId);
        return found != null && !found.isCompared;
    }
}
