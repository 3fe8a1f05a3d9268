package io.lockstep.statemachine.headline;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Why a strategy cannot open a trade on a shard. In the texts, {@code %s} is the subject. */
public enum Obstacle {
    NONE("", ""),
    STOPPED("it is stopped", "To start it: lockstep strategy start %s"),
    BOT_STOPPED("it is stopped", "To start it: lockstep bot start %s"),
    PAUSED("it is paused", "To resume it: lockstep strategy resume %s"),
    EXITING("it is closing its positions", "To trade again afterwards: lockstep strategy start %s"),
    FAULTED(
            "its code has failed",
            "lockstep logs has the error. Correct it, and run lockstep apply --start. A bot then takes some seconds to restart"),
    BOT_OFFLINE(
            "the bot is OFFLINE",
            "A runner starts it within a minute; if not, see lockstep logs. Without a runner, start %s with lockstep bot run"),
    BOT_CATCHING_UP(
            "the bot is starting, or is behind the market",
            "If this lasts, see lockstep logs %s: it may keep failing, or its callbacks may be too slow"),
    BOT_DRY_RUN(
            "its Freqtrade configuration has dry_run: true, so it only manages its open trades",
            "To trade real money, set it to false and run lockstep apply"),
    BOT_NO_SELECTION(
            "no process applies its pair list, so it only manages its open trades",
            "List the bot in the deployment file, and run lockstep apply"),
    KILLED("the kill switch has halted %s, and suspends its stops", "To resume: lockstep resume%s"),
    REDUCE_ONLY("an operator has made %s reduce-only", "To resume: lockstep resume%s"),
    DAILY_LOSS_UNTIL_MIDNIGHT(
            "the daily loss limit has halted %s",
            "Trading resumes at midnight UTC, or after you raise the limit and run lockstep resume%s"),
    DAILY_LOSS("the daily loss limit has halted %s", "Raise it or wait until midnight UTC, then run lockstep resume%s"),
    DRAWDOWN("the drawdown limit has halted %s", "Raise it, then run lockstep resume%s"),
    DIFFERENCE(
            "a ledger difference has halted %s",
            "Review it with lockstep command ledger; if you can explain it, command accept-balances resumes"),
    RECOVERY("%s is halted after a possible loss of records", "lockstep command show prints how to resume"),
    RESTRICTED("the engine has restricted %s", "lockstep command show prints the cause, and how to resume"),
    LOW_DISK_SPACE("the members' disks are nearly full", "Free disk space"),
    NO_LIMITS("no limits are set for %s", "Run lockstep apply"),
    NO_GATEWAY("no gateway serves %s", "lockstep status shows whether its gateway is down, or the exchange rejects it"),
    KILL_FILE("a gateway's kill file blocks %s", "Delete the file, which lockstep status names"),
    GATEWAY_NOT_TRADING(
            "the gateway of %s is disconnected, reconciling or blocked",
            "If this lasts, see lockstep status and the gateway's log"),
    INSTRUMENT_CLOSED("the venue does not trade %s", "If it was delisted, remove it from the strategy"),
    DELISTING("the venue is delisting %s", "Close the position, and remove it from the strategy"),
    UNREADABLE_RULES(
            "the trading rules of %s are unreadable", "See the feed's log. Exits continue with the last rules"),
    LEVERAGE("the leverage of %s is not the requested one, or is above its limit", "See lockstep command leverage"),
    SHARED_LEVERAGE(
            "another owner's trade on %s has another leverage",
            "Wait for its end, request the same leverage, or use another account"),
    SHARED_BACKSTOP(
            "another owner has the only backstop on %s", "Wait for the end of its trade, or use another account"),
    NO_PAIRS("its pair list has selected no pair", "Loosen its filters"),
    STALE_VALUATION(
            "a limit needs the value of the position on %s, whose price is stale",
            "Check the feed, or close that position with --force"),
    STALE_PRICES("the prices of %s are stale", "Check the feed and its log"),
    PRICES_NOT_LIVE("the prices of %s are not the exchange's", "Run only feeds whose source is the exchange"),
    NO_BUDGET("%s has no budget from the firm's risk service", "Check the service and its log"),
    UNOWNED_POSITION("a position on %s has no owner", "Assign or close it on the dashboard's Trades page"),
    IN_DOUBT(
            "an order on %s is in doubt, or the venue has not confirmed its position",
            "If this lasts, read the gateway's log"),
    WARMING_UP("it is warming up on %s", "Wait for more bars; lockstep command show STRATEGY counts them"),
    HEDGE_PAUSED(
            "failed hedges have paused its hedged position",
            "Find the cause in the gateway's log, then run lockstep strategy resume %s"),
    /** Its subject is the leg, a space, and a cause of {@link HedgeCauses}, which has the remedy. */
    HEDGE_BLOCKED("its hedged position waits for %s", "");

    static final String WHOLE_CELL = "the cell";

    private static final int MAX_SUBJECTS = 3;

    private final String reason;
    private final String remedy;

    Obstacle(String reason, String remedy) {
        this.reason = reason;
        this.remedy = remedy;
    }

    /** The reason, and the remedy for the first subject. A scope such as "account 0" is also the option that selects it. */
    String explain(List<String> subjects, @Nullable Long changeId) {
        if (this == HEDGE_BLOCKED) {
            return subjects.stream().limit(MAX_SUBJECTS).map(this::explainLeg).collect(Collectors.joining("; "));
        }
        final String first = subjects.getFirst();
        final String cause = reason.replace("%s", list(subjects)) + ". ";
        final String advice = remedy.replace("resume%s", first.equals(WHOLE_CELL) ? "resume" : "resume --%s")
                .replace("%s", first);
        if (changeId == null) {
            return cause + advice;
        }
        return cause + "A request to resume waits for approval: lockstep command approve " + changeId
                + (this == DAILY_LOSS || this == DAILY_LOSS_UNTIL_MIDNIGHT || this == DRAWDOWN
                        ? ". A limit that is still exceeded halts it again"
                        : "");
    }

    static String list(List<String> subjects) {
        final int listed = Math.min(subjects.size(), MAX_SUBJECTS);
        return String.join(", ", subjects.subList(0, listed))
                + (listed < subjects.size() ? " and " + (subjects.size() - listed) + " more" : "");
    }

    private String explainLeg(String subject) {
        final int space = subject.lastIndexOf(' ');
        return reason.replace("%s", subject.substring(0, space)) + ": "
                + HedgeCauses.explain(subject.substring(space + 1), "");
    }

    boolean awaitsBot() {
        return this == BOT_OFFLINE || this == BOT_CATCHING_UP;
    }

    boolean isStop() {
        return this == STOPPED || this == BOT_STOPPED;
    }
}
