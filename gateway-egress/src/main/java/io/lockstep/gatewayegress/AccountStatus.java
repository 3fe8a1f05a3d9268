package io.lockstep.gatewayegress;

import io.lockstep.gatewayegress.account.AccountSurvey;
import io.lockstep.gatewayegress.venue.SessionFigures;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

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
        SessionFigures venue,
        String problem,
        List<String> warnings,
        AccountSurvey survey) {
    boolean isTrading() {
        return isReconciled && !isGateClosed && !isKilled && problem.isEmpty();
    }

    /** The lines for {@code /health}. */
    Stream<String> findings() {
        return Stream.concat(Stream.of(problem), warnings.stream())
                .filter(text -> !text.isEmpty())
                .map(text -> "account " + id + ": " + text);
    }
}
