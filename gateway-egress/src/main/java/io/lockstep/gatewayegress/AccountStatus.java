package io.lockstep.gatewayegress;

import io.lockstep.gatewayegress.venue.SessionFigures;
import java.nio.file.Path;
import java.util.List;

/**
 * One account of a gateway at one moment, for {@code /status} and {@code /metrics}.
 *
 * @param isReconciled whether the gateway holds the lease, is connected, and has compared trades and open orders
 * @param isKilled whether a kill file stops the whole account
 * @param killFiles all of the gateway's, also those that stop one shard or another account
 */
record AccountStatus(
        int id,
        boolean isElected,
        long epoch,
        boolean isReconciled,
        int inDoubt,
        boolean isGateClosed,
        boolean isKilled,
        List<Path> killFiles,
        SessionFigures venue) {
    boolean isTrading() {
        return isReconciled && !isGateClosed && !isKilled;
    }
}
