package io.lockstep.python;

import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.portfolio.TradeRequest;

/** The intents with which a bot responds to a request. */
public final class BotResponse {
    private static final ExitKind[] EXITS = ExitKind.values();
    private static final TradeRequest[] REQUESTS = TradeRequest.values();
    private static final IntentKind[] HEDGES = {
        IntentKind.HEDGE_TARGET, IntentKind.HEDGE_FILLS, IntentKind.HEDGE_SETTING
    };
    private static final int LAST_LEG = Protocol.MAX_LEGS - 1;

    private final RecordReader records;
    private final boolean needsView;
    private long stepsBeforeView;

    BotResponse(byte[] records, boolean needsView) throws BotException {
        this.records = new RecordReader(records);
        this.needsView = needsView;
        stepsBeforeView = needsView ? this.records.word() : -1;
    }

    /** Whether the last step of this {@link BotBatch} is incomplete, because its callback waits for {@link BotEvents#view}. */
    public boolean needsView() {
        return needsView;
    }

    /** Whether the next step is the incomplete one. */
    public boolean nextStepNeedsView() {
        return stepsBeforeView == 0;
    }

    /** Passes on the intents of the next step, or all those of a request without steps. */
    public void deliver(BotIntents to) throws BotException {
        stepsBeforeView--;
        while (records.hasRemaining()) {
            final int type = records.within("a record's type", Protocol.STEP, Protocol.HEDGE);
            switch (type) {
                case Protocol.TARGET_LOTS -> to.target(leg(0), Target.Kind.LOTS, records.word());
                case Protocol.TARGET_WEIGHT -> to.target(leg(0), Target.Kind.WEIGHT, records.word());
                case Protocol.EXIT ->
                    to.exit(leg(0), EXITS[records.within("an exit", 0, EXITS.length - 1)], records.word());
                case Protocol.LIMIT -> to.limit(leg(0), records.word(), side(), records.word(), records.word());
                case Protocol.CANCEL -> to.cancel(records.word());
                case Protocol.CANCEL_ALL -> to.cancelAll(leg(0));
                case Protocol.BECAUSE -> {
                    final int leg = leg(BotIntents.NO_LEG);
                    final double value = Double.longBitsToDouble(records.word());
                    to.because(leg, records.text(), value);
                }
                case Protocol.LOG -> to.log(leg(BotIntents.NO_LEG), records.text());
                case Protocol.WAKE_AT -> to.wakeAt(records.word());
                case Protocol.STATE -> to.checkpoint(records.bytes());
                case Protocol.MANAGE ->
                    to.manage(
                            leg(0),
                            REQUESTS[records.within("a request", 0, REQUESTS.length - 1)],
                            records.word(),
                            records.word());
                case Protocol.LEVERAGE ->
                    to.leverage(leg(0), records.within("a leverage in ppm", 1_000_000, 125_000_000) / 1e6);
                case Protocol.EXIT_TAG -> to.exitTag(leg(0), records.text());
                case Protocol.SKIP_BARS -> to.skipBars(records.word());
                case Protocol.HEDGE ->
                    to.hedge(
                            HEDGES[records.within("a hedge request", 0, HEDGES.length - 1)],
                            leg(0),
                            leg(0),
                            records.word(),
                            records.word());
                default -> {
                    return;
                }
            }
        }
    }

    private int leg(int min) throws BotException {
        return records.within("a leg", min, LAST_LEG);
    }

    private Side side() throws BotException {
        return records.within("a side", 0, 1) == 0 ? Side.BUY : Side.SELL;
    }
}
