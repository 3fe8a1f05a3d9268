package io.lockstep.cell.deploy.upgrade;

import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Where a cell's processes run, and how they are restarted. */
public interface Platform {
    /** The order of restarts depends on it. */
    enum Group {
        MEMBER,
        GATEWAY,
        FEED,
        OTHER;

        public static Group of(ProcessKind kind) {
            return switch (kind) {
                case MEMBER -> MEMBER;
                case GATEWAY -> GATEWAY;
                case FEED -> FEED;
                default -> OTHER;
            };
        }
    }

    /** @param isOutdated whether it needs a restart */
    record Unit(String name, Group group, boolean isOutdated) {}

    List<Unit> units() throws IOException;

    /** Its {@code /status}; empty if it does not respond. */
    Optional<String> status(Unit unit) throws IOException;

    /** Stops it gracefully, and has it started again with the installed version. */
    void restart(Unit unit) throws IOException;

    /** Whether the successor of a restarted unit is ready. */
    boolean isBack(Unit unit) throws IOException;
}
