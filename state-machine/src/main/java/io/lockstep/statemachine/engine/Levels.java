package io.lockstep.statemachine.engine;

/**
 * The behaviour level: which decisions are in force. A new log begins at the newest level that its first leader knows; after
 * that only an operator raises it. So each build decides as the one that wrote the log, and members of two builds decide
 * alike. {@link Behaviour} lists what changed at which level.
 */
public final class Levels {
    /** Of logs that name none. */
    public static final int FIRST = 1;

    /** The newest that this build knows. */
    public static final int NEWEST = 11;

    /** Members have numbers below it. */
    public static final int MEMBERS = 64;

    private static final int UNHEARD = 0;

    private final int[] known = new int[MEMBERS];
    private int current = FIRST;
    private boolean isRestoring;
    private boolean hasEarlyExits;

    public int current() {
        return current;
    }

    public boolean has(Behaviour behaviour) {
        return current >= behaviour.level() || (hasEarlyExits && behaviour == Behaviour.PROTECTED_POSITIONS);
    }

    /**
     * A cell that starts on a new build after a crash halts before an operator can raise its level, and that halt would cancel its stops.
     * So it adopts {@link Behaviour#PROTECTED_POSITIONS} one level early, if every member supports it.
     */
    void adoptExitsEarly() {
        final int level = Behaviour.PROTECTED_POSITIONS.level();
        hasEarlyExits |= current == level - 1 && isKnownToAll(level);
    }

    public boolean hasEarlyExits() {
        return hasEarlyExits;
    }

    public void restoreEarlyExits(boolean areAdopted) {
        hasEarlyExits = areAdopted;
    }

    /** A new log begins here; a level that this build does not know would be refused by the member before. */
    void begin(int level) {
        current = Math.max(FIRST, level);
        mustKnow(current);
    }

    /**
     * From now on the engine decides as this level says.
     *
     * @throws IllegalStateException where every member is said to know it, and this build does not
     */
    RejectReason raise(int level) {
        if (level < current) {
            return RejectReason.WRONG_STATE;
        }
        if (!isKnownToAll(level)) {
            return RejectReason.LEVEL_UNKNOWN;
        }
        mustKnow(level);
        current = level;
        return RejectReason.NONE;
    }

    private static void mustKnow(int level) {
        if (level > NEWEST) {
            throw new IllegalStateException(
                    "the log is at behaviour level " + level + ", but this build supports levels only up to " + NEWEST
                            + ": start this member with the build that the others run");
        }
    }

    /** The newest level that a member's build knows, as it says through the log. */
    void heard(int memberId, int newestLevel) {
        if (memberId >= 0 && memberId < MEMBERS) {
            known[memberId] = Math.max(FIRST, newestLevel);
        }
    }

    /** Whether every member that the log has heard of knows this level; so messages that came with it can be answered. */
    public boolean isKnownToAll(int level) {
        return level <= current || level <= knownToAll();
    }

    /** The newest level that every member knows which the log has heard of. */
    public int knownToAll() {
        int least = Integer.MAX_VALUE;
        for (int newest : known) {
            least = newest == UNHEARD ? least : Math.min(least, newest);
        }
        return least == Integer.MAX_VALUE ? current : Math.max(current, least);
    }

    /** The newest level that a member knows; 0 where the log has not heard of it. */
    public int known(int memberId) {
        return known[memberId];
    }

    /** For snapshots: what a snapshot without a level holds is of the first. */
    public void restore(int level) {
        isRestoring = true;
        for (int id = 0; id < MEMBERS; id++) {
            known[id] = UNHEARD;
        }
        begin(level);
    }

    /** True from {@link #restore} until the next input. */
    public boolean isRestoring() {
        return isRestoring;
    }

    /** Whether an id is within its capacity. A snapshot may list an id before the retirements that made room for it. */
    public boolean admits(Limits limits, Limit limit, int id) {
        return id < (isRestoring && has(Behaviour.RETIREMENT) ? limit.ceiling() : limits.idBound(limit));
    }

    void endRestore() {
        isRestoring = false;
    }

    /** For snapshots. */
    public void restoreMember(int memberId, int newestLevel) {
        heard(memberId, newestLevel);
    }
}
