package io.lockstep.gatewayegress.risk;

import io.lockstep.process.DiskMark;
import io.lockstep.process.FreeSpace;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Room on a gateway's disk. No order leaves that is not in its journal: so the last of it is kept for those that close positions. */
public final class GatewayDisk {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayDisk.class);
    private static final long LITTLE = 128L << 20;

    private final DiskMark little;

    public GatewayDisk(FreeSpace free) {
        little = new DiskMark(free, LITTLE, 10);
    }

    /**
     * Looks again, and tells the gateway's log what has changed.
     *
     * @return as {@link #isNearlyFull}
     */
    public boolean look() {
        if (little.look()) {
            LOG.warn(
                    little.isBelow()
                            ? "the disk is nearly full: only cancels and position-reducing orders are sent"
                            : "disk space has recovered: all orders are sent again");
        }
        return little.isBelow();
    }

    /** At the last look. */
    public boolean isNearlyFull() {
        return little.isBelow();
    }
}
