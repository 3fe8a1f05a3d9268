package io.lockstep.gatewayegress;

import io.lockstep.gatewayegress.venue.SessionFigures;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * An order gateway's {@code /status}.
 *
 * @param connected whether it has a session with the cluster
 */
public record GatewayStatus(
        boolean connected,
        long ordersSent,
        long ordersNotSent,
        long fills,
        WireJournal wireJournal,
        List<Account> accounts) {

    static final GatewayStatus STARTING = new GatewayStatus(false, 0, 0, 0, new WireJournal(0, 0), List.of());

    /** Counts of journal records. */
    public record WireJournal(long written, long dropped) {}

    /**
     * One account of the gateway.
     *
     * @param epoch of its lease; 0 without one
     * @param gateClosed whether the gateway's pre-trade check has tripped
     * @param problem why the venue does not serve the connected lease holder; empty if it does
     */
    public record Account(
            int id,
            boolean elected,
            long epoch,
            boolean trading,
            int inDoubt,
            boolean gateClosed,
            List<String> killFiles,
            Session venue,
            String problem,
            List<String> warnings) {
        /** An earlier release reports neither problem nor warnings. */
        public Account {
            problem = Objects.requireNonNullElse(problem, "");
            warnings = Objects.requireNonNullElse(warnings, List.of());
        }

        static Account of(AccountStatus status) {
            return new Account(
                    status.id(),
                    status.isElected(),
                    status.epoch(),
                    status.isTrading(),
                    status.inDoubt(),
                    status.isGateClosed(),
                    status.killFiles().stream().map(Path::toString).toList(),
                    Session.of(status.venue()),
                    status.problem(),
                    status.warnings());
        }
    }

    /** An account's venue session; {@link SessionFigures} describes the fields. */
    public record Session(
            boolean up,
            String condition,
            long clockOffsetMicros,
            long clockRoundTripMicros,
            long usedWeight,
            long weightLimit,
            long waited,
            long ordersOverBudget,
            long stops,
            long ends,
            long renewals,
            Map<String, Long> anomalies) {
        static Session of(SessionFigures figures) {
            return new Session(
                    figures.isUp(),
                    figures.condition(),
                    TimeUnit.NANOSECONDS.toMicros(figures.clockOffsetNs()),
                    TimeUnit.NANOSECONDS.toMicros(figures.clockRoundTripNs()),
                    figures.usedWeight(),
                    figures.weightLimit(),
                    figures.waited(),
                    figures.ordersOverBudget(),
                    figures.stops(),
                    figures.ends(),
                    figures.renewals(),
                    figures.anomaliesByKind());
        }
    }
}
