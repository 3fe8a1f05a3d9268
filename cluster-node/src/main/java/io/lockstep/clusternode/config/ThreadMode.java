package io.lockstep.clusternode.config;

import java.util.Locale;

/** How many threads a member works with. */
public enum ThreadMode {
    /** Two, which sleep until there is something to do. */
    FEW,
    /** Four, which wait as {@link IdleMode} says. */
    MANY;

    private static final int MANY_PROCESSORS = 8;

    /** Threads that never sleep need a processor each, and two are for all else: with fewer they keep each other from working. */
    private static final int SPINNING_PROCESSORS = 6;

    /**
     * @param name few, many, or auto: what fits the machine
     * @param processors that the machine has
     */
    public static ThreadMode parse(String name, IdleMode idle, int processors) {
        if (!name.equalsIgnoreCase("auto")) {
            return valueOf(name.toUpperCase(Locale.ROOT));
        }
        return processors >= (idle == IdleMode.SPIN ? SPINNING_PROCESSORS : MANY_PROCESSORS) ? MANY : FEW;
    }
}
