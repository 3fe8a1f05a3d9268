package io.lockstep.simulation.model;

import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A venue account: who may act for it. */
public final class ModelAccount {
    public final int id;
    public long epoch;
    public VenueEnvironment environment = VenueEnvironment.UNKNOWN;
    /** Whose session acts for it; null is nobody's. */
    @Nullable
    Integer holder;

    int gateway;

    @Nullable
    Alarm expiry;

    /** How many requests to the venue there ever were. */
    public long requests;

    /** From a leader change until the holder is heard: the orders placed since, which no gateway has. */
    @Nullable
    Set<Long> withheld;

    /** A standby's first request in that period; 0 is none. */
    long contestedNs;

    long renewedNs;

    final Set<Long> transactions = new LinkedHashSet<>();

    /** By asset: what orders from outside the cell have locked. */
    final Map<String, Long> locked = new HashMap<>();

    /** From a recovery until it is compared with the venue, even if trading resumes earlier. */
    boolean mayLackFills;

    ModelAccount(int id) {
        this.id = id;
    }

    /** Whose session acts for it; -1 is nobody's. */
    public int holder() {
        return holder == null ? -1 : holder;
    }

    void report(VenueEnvironment reported) {
        environment = reported == VenueEnvironment.UNKNOWN ? environment : reported;
    }

    public boolean isLeased() {
        return holder != null;
    }

    /** Notes a standby's request, and returns whether it takes over. */
    boolean contest(long nowNs) {
        contestedNs = contestedNs == 0 ? nowNs : contestedNs;
        return withheld != null && nowNs >= Math.max(contestedNs + 500_000_000L, renewedNs + 2_000_000_000L);
    }

    boolean isHeldBy(int session, long ofEpoch) {
        return holder != null && holder == session && epoch == ofEpoch;
    }
}
