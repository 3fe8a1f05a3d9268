package io.lockstep.statemachine.headline;

import io.lockstep.statemachine.engine.risk.StateCause;

/** Why trading is halted or reduce-only, in the same words for commands and notifications. */
public final class HaltCauses {
    private HaltCauses() {}

    public static String describe(StateCause cause) {
        return switch (cause) {
            case COMMAND -> "operator command";
            case DIFFERENCE -> "ledger difference";
            case EXCHANGE_MADE_FILL -> "liquidation or deleveraging by the venue";
            case LEDGER_FULL -> "ledger overflow";
            case DAILY_LOSS -> "daily loss limit exceeded";
            case DRAWDOWN -> "drawdown limit exceeded";
            case REPEATED_EXECUTIONS -> "fill rate limit exceeded";
            case GATE_CLOSED -> "the gateway's pre-trade check failed";
            case LOG_LOSS -> "the log may have lost its end";
            case SEND_JOURNAL_LOSS -> "a gateway lost its send journal";
            case BACKSTOP_MISSING -> "the venue rejects or cancels its backstop";
            case PASS_LIMIT -> "an engine defect kept changing its orders";
        };
    }

    /** Replaces a cause's constant in parentheses, as in {@code everything is HALTED (DAILY_LOSS)}. */
    public static String in(String text) {
        String described = text;
        for (final StateCause cause : StateCause.values()) {
            described = described.replace("(" + cause + ")", "(" + describe(cause) + ")");
        }
        return described
                .replace("(LOW_DISK_SPACE)", "(the members' disks are nearly full)")
                .replace("(PRICES_NOT_LIVE)", "(the prices are not the exchange's)");
    }
}
