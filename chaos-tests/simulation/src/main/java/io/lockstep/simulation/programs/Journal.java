package io.lockstep.simulation.programs;

import java.util.ArrayList;
import java.util.List;

/** What the programs have requested during the current log entry. They run inside the engine, and a world runs on one thread. */
public final class Journal {
    private static final ThreadLocal<List<Decision>> DECISIONS = ThreadLocal.withInitial(ArrayList::new);

    private Journal() {}

    static void add(Decision decision) {
        DECISIONS.get().add(decision);
    }

    public static boolean isEmpty() {
        return DECISIONS.get().isEmpty();
    }

    public static List<Decision> take() {
        final List<Decision> taken = new ArrayList<>(DECISIONS.get());
        clear();
        return taken;
    }

    /** To be called before a member applies an entry, so that one member's requests do not add to another's. */
    public static void clear() {
        DECISIONS.get().clear();
    }
}
