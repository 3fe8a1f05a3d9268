package io.lockstep.chaostests.upkeep;

import java.util.Locale;

/** What happens to a cell in the course of years. */
enum UpkeepFault {
    KILL("a member killed"),
    LOSE("a member's data lost, and replaced"),
    RESTORE("a member replaced from the backup or the network"),
    PAUSE("a process paused for 15 s"),
    STALL("all processes paused for 15 s"),
    FILL("all members' disks filled"),
    UPGRADE("a process upgraded or rolled back");

    private final String what;

    UpkeepFault(String what) {
        this.what = what;
    }

    /** For people. */
    String what() {
        return what;
    }

    /** As it is typed. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
