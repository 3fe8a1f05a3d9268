package io.lockstep.simulation.explore;

/** The trading states of rule 7. */
enum Restriction {
    NONE,
    HALT,
    KILL,
    KILL_FILE;

    boolean suspendsExits() {
        return this == KILL || this == KILL_FILE;
    }
}
