package io.lockstep.statemachine.engine.budget;

/**
 * The content of a budget. Nothing in it changes once it is granted.
 *
 * @param epoch of the term of office of the risk service that sent it
 * @param observedNs the log's time at which its lifetime starts
 * @param accountIds the accounts that may take new risk
 */
@SuppressWarnings("ArrayRecordComponent")
public record Grant(long epoch, long observedNs, BudgetLine[] lines, int[] accountIds) {
    /** With these, a grant fits into one frame of the log. */
    public static final int MAX_LINES = 20;

    public static final int MAX_ACCOUNTS = 64;

    static Grant none() {
        return new Grant(0, 0, new BudgetLine[0], new int[0]);
    }

    public boolean includes(int accountId) {
        for (int each : accountIds) {
            if (each == accountId) {
                return true;
            }
        }
        return false;
    }

    boolean isValid() {
        for (BudgetLine line : lines) {
            if (!line.isValid()) {
                return false;
            }
        }
        return epoch > 0 && observedNs >= 0 && lines.length <= MAX_LINES && accountIds.length <= MAX_ACCOUNTS;
    }
}
