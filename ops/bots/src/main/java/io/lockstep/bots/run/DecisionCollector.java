package io.lockstep.bots.run;

import io.lockstep.codecs.BotNote;
import io.lockstep.codecs.ReasonText;
import io.lockstep.codecs.log.BotRestriction;
import io.lockstep.codecs.log.DecisionEnd;
import io.lockstep.codecs.log.IntentKind;
import io.lockstep.python.BotIntents;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.portfolio.TradeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects Python's responses until they are sent as one decision. */
final class DecisionCollector implements BotIntents {
    private static final int MAX_REASONS = 100;

    private final Consumer<String> output;
    private final List<Decision.Intent> intents = new ArrayList<>();
    private final List<Decision.Reason> reasons = new ArrayList<>();
    private List<Integer> shardIds;
    private boolean isNewResponse;
    private boolean managesTrades;
    private boolean setsLeverage;
    private boolean adjustsTrades;
    private boolean hedges;
    private byte @Nullable [] checkpoint;
    private BotRestriction restriction = BotRestriction.NONE;
    private long wakeNs = Long.MAX_VALUE;

    /**
     * @param shardIds by leg
     * @param output receives the bot's log lines
     */
    DecisionCollector(List<Integer> shardIds, Consumer<String> output) {
        this.shardIds = shardIds;
        this.output = output;
    }

    /** For the responses after a pair list has changed the legs. */
    void setShards(List<Integer> ids) {
        shardIds = ids;
    }

    /** Of the responses without intents, only the latest reasons reach the log, with the next heartbeat. */
    void beginResponse() {
        isNewResponse = true;
    }

    void filter(EntryGuard guard) {
        restriction = guard.restriction();
        if (!intents.isEmpty()) {
            final List<Decision.Intent> allowed = guard.filter(intents);
            intents.clear();
            intents.addAll(allowed);
        }
    }

    int intentCount() {
        return intents.size();
    }

    boolean managesTrades() {
        return managesTrades;
    }

    boolean adjustsTrades() {
        return adjustsTrades;
    }

    long wakeNs() {
        return wakeNs;
    }

    Decision take(long position, long timeNs, DecisionEnd end) {
        if (isNewResponse && !intents.isEmpty()) {
            reasons.clear(); // they explain an earlier event
        }
        final Decision decision = new Decision(
                position, timeNs, List.copyOf(intents), List.copyOf(reasons), checkpoint, end, restriction);
        intents.clear();
        reasons.clear();
        checkpoint = null;
        return decision;
    }

    /** For a last decision. The checkpoint of a response is dropped with its intents, because it assumes them. */
    Decision takeWithoutIntents(long position, long timeNs, DecisionEnd end) {
        if (!intents.isEmpty()) {
            intents.clear();
            checkpoint = null;
        }
        return take(position, timeNs, end);
    }

    private void add(IntentKind kind, int leg, long value) {
        intents.add(new Decision.Intent(kind, shardIds.get(leg), value, 0, 0));
    }

    @Override
    public void target(int leg, Target.Kind kind, long value) {
        add(kind == Target.Kind.WEIGHT ? IntentKind.TARGET_WEIGHT : IntentKind.TARGET_LOTS, leg, value);
    }

    @Override
    public void exit(int leg, ExitKind kind, long level) {
        add(IntentKind.valueOf(kind.name()), leg, level);
    }

    @Override
    public void limit(int leg, long key, Side side, long lots, long ticks) {
        intents.add(new Decision.Intent(
                side == Side.BUY ? IntentKind.BUY_LIMIT : IntentKind.SELL_LIMIT, shardIds.get(leg), lots, ticks, key));
    }

    @Override
    public void manage(int leg, TradeRequest request, long value, long key) {
        managesTrades = true;
        adjustsTrades |= request.adjustsTrade();
        setsLeverage |= request == TradeRequest.LEVERAGE;
        intents.add(new Decision.Intent(IntentKind.valueOf(request.name()), shardIds.get(leg), value, 0, key));
    }

    @Override
    public void hedge(
            io.lockstep.statemachine.engine.bot.IntentKind kind,
            int firstLeg,
            int secondLeg,
            long value,
            long setting) {
        hedges = true;
        intents.add(new Decision.Intent(
                IntentKind.valueOf(kind.name()), shardIds.get(firstLeg), value, setting, shardIds.get(secondLeg)));
    }

    @Override
    public void cancel(long key) {
        intents.add(new Decision.Intent(IntentKind.CANCEL, Shard.NONE, 0, 0, key));
    }

    @Override
    public void cancelAll(int leg) {
        add(IntentKind.CANCEL_ALL, leg, 0);
    }

    @Override
    public void because(int leg, String name, double value) {
        explain(leg, name, value);
    }

    @Override
    public void log(int leg, String text) {
        output.accept(ReasonText.oneLine(text));
        explain(leg, text, null);
    }

    private void explain(int leg, String label, @Nullable Double value) {
        if (isNewResponse) {
            isNewResponse = false;
            reasons.clear();
        }
        if (reasons.size() < MAX_REASONS) {
            reasons.add(
                    new Decision.Reason(leg == NO_LEG ? Shard.NONE : shardIds.get(leg), withoutMarker(label), value));
        }
    }

    /** A bot's own text must not pass for a note of its host. */
    private static String withoutMarker(String label) {
        return !label.isEmpty() && BotNote.isMarker(label.charAt(0)) ? ReasonText.oneLine(label) : label;
    }

    @Override
    public void wakeAt(long timeNs) {
        wakeNs = timeNs;
    }

    @Override
    public void checkpoint(byte[] state) {
        checkpoint = state;
    }

    boolean setsLeverage() {
        return setsLeverage;
    }

    boolean hedges() {
        return hedges;
    }
}
