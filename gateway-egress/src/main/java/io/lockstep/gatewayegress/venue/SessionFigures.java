package io.lockstep.gatewayegress.venue;

import java.util.Map;

/**
 * How a session stands, for status and metrics; what is counted is counted since the start.
 *
 * @param condition for people
 * @param clockOffsetNs how far the venue's clock is ahead of this machine's
 * @param usedWeight in the venue's minute
 * @param waited requests that waited for budget
 * @param ordersOverBudget orders that were not sent for want of budget
 * @param stops how often the venue said to stop
 * @param ends of connections
 * @param renewals of the account's stream
 * @param anomaliesByKind by the lowercase name of the kind
 */
public record SessionFigures(
        boolean isUp,
        String condition,
        long clockOffsetNs,
        long clockRoundTripNs,
        long usedWeight,
        long weightLimit,
        long waited,
        long ordersOverBudget,
        long stops,
        long ends,
        long renewals,
        long anomalies,
        Map<String, Long> anomaliesByKind) {}
