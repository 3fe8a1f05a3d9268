package io.lockstep.events;

/** An operational event that can be shown as a line of text: a halt, a changed limit, a leader election and so on. */
public sealed interface Notice extends Event
        permits TradingStateChanged,
                RiskLimitChanged,
                StrategyChanged,
                ParameterChanged,
                ChangeProposed,
                ChangeResolved,
                DifferenceFound,
                Anomaly,
                FeedChanged,
                LeaseChanged,
                NewTerm,
                OtherNotice {
    /** One line of English. The wording can change between versions. */
    String text();

    /** The name that {@code archive log} and the API use for this kind of event. */
    default String messageType() {
        return getClass().getSimpleName();
    }
}
