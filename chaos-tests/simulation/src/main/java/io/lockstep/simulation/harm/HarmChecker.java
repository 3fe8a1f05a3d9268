package io.lockstep.simulation.harm;

import io.lockstep.codecs.log.BestQuoteDecoder;
import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.FeedStatusDecoder;
import io.lockstep.codecs.log.MarkPriceDecoder;
import io.lockstep.codecs.log.TradeDecoder;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.LevelChangedDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.simulation.programs.Decision;
import io.lockstep.simulation.programs.Intent;
import io.lockstep.simulation.programs.Journal;
import io.lockstep.simulation.stops.Message;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.Programs;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Divides a log into steps, passes each to the checks of harm, and reviews the lasting harms five times a second. */
public final class HarmChecker {
    private static final long REVIEW_EVERY_NS = 200 * VirtualTime.MS;

    /** A bot's older decision may be dropped as stale. */
    private static final long FRESH_NS = 4 * VirtualTime.SECOND;

    private static final Set<Integer> PRICES = Set.of(
            BestQuoteDecoder.TEMPLATE_ID,
            TradeDecoder.TEMPLATE_ID,
            MarkPriceDecoder.TEMPLATE_ID,
            FeedStatusDecoder.TEMPLATE_ID);

    private final Evidence evidence;
    private final int firstLevel;
    private final Causes causes;
    private final Deadlines deadlines;
    private final Disturbances disturbances;
    private final FundingWatch funding;
    private final LossWatch losses;
    private final StopWatch stops;
    private final HedgeWatch hedges;
    private final TurnoverWatch turnover;
    private final RestraintWatch restraint;
    private final LimitWatch limits;
    private final SliceWatch slices;
    private final LiquidationWatch liquidations;
    private final CompletionWatch completion;
    private final List<Consumer<Step>> listeners = new ArrayList<>();
    private final List<Message> outputs = new ArrayList<>();
    private final Set<Long> closedSessions = new HashSet<>();
    private long botSequence;
    private long firstNewOrderId;
    private long reviewedNs;

    /** @param firstLevel the lowest behaviour level that is checked */
    public HarmChecker(World world, ClusterObserver observer, VenueFills fills, int firstLevel) {
        this.firstLevel = firstLevel;
        evidence = new Evidence(
                world, observer, fills, new PnlWatch(observer, fills, world.markets()), new HedgeResults());
        causes = new Causes(evidence);
        deadlines = new Deadlines(evidence, causes);
        disturbances = new Disturbances(evidence);
        funding = new FundingWatch(evidence);
        losses = new LossWatch(evidence);
        stops = new StopWatch(evidence, deadlines, disturbances);
        hedges = new HedgeWatch(evidence, deadlines, causes, disturbances);
        turnover = new TurnoverWatch(evidence, causes, disturbances);
        restraint = new RestraintWatch(evidence, disturbances);
        limits = new LimitWatch(evidence);
        slices = new SliceWatch(evidence);
        liquidations = new LiquidationWatch(evidence, deadlines, causes);
        completion = new CompletionWatch(evidence, deadlines, causes, disturbances);
    }

    /** To be called when this checker has read a restored log. */
    public void inherit(HarmChecker beforeRestore) {
        stops.inherit(beforeRestore.stops);
        turnover.inherit(beforeRestore.turnover);
    }

    public PnlWatch pnl() {
        return evidence.pnl();
    }

    public HedgeResults.Figures hedgeResults() {
        return evidence.hedgeResults().figures();
    }

    public void listen(Consumer<Step> listener) {
        listeners.add(listener);
    }

    public void onOutput(DirectBuffer buffer, int offset, int length) {
        Message.addOutput(outputs, buffer, offset, length);
    }

    public void onTimersRun(EngineState state) {
        step(null, state);
    }

    public void onApplied(LogEntry entry, EngineState state, boolean isRepeated) {
        if (entry.kind() == LogEntry.Kind.SESSION_CLOSED) {
            closedSessions.add(entry.session());
        }
        final Message input = new Message(entry.bytes());
        final boolean isNew = entry.kind() == LogEntry.Kind.MESSAGE
                && !isRepeated
                && !closedSessions.contains(entry.session())
                && !PRICES.contains(input.template());
        step(isNew && !hasOutput(InputRejectedDecoder.TEMPLATE_ID) ? input : null, state);
        if (evidence.nowNs() - reviewedNs >= REVIEW_EVERY_NS
                && state.levels().current() >= firstLevel
                && isDefined(state)) {
            review(state);
        }
    }

    private boolean isDefined(EngineState state) {
        return state.shards().end() == evidence.markets().size();
    }

    private void step(@Nullable Message input, EngineState state) {
        if ((input != null || !outputs.isEmpty() || !Journal.isEmpty() || losses.isDue(state)) && isDefined(state)) {
            final Step step = new Step(
                    input,
                    outputs,
                    state,
                    state.levels().current() >= firstLevel && !hasOutput(LevelChangedDecoder.TEMPLATE_ID));
            evidence.pnl().onStep(step);
            causes.onStep(step);
            disturbances.onStep(step);
            Journal.take().forEach(each -> onDecision(each, step.isChecked(), state));
            step.onInput(new BotDecisionDecoder(), decision -> onBotDecision(decision, step));
            checkFaults(step);
            funding.onStep(step);
            losses.onStep(step);
            stops.onStep(step);
            hedges.onStep(step);
            turnover.onStep(step);
            restraint.onStep(step);
            slices.onStep(step);
            checkNewOrders(step);
            completion.onStep(step);
            listeners.forEach(each -> each.accept(step));
        }
        outputs.clear();
    }

    /** Those that are sent in the step that creates them, when limits, settings and prices are still those of the decision. */
    private void checkNewOrders(Step step) {
        step.onOutputs(new PlaceOrderDecoder(), place -> {
            final SyntheticOrder order = step.state().orders().find(place.orderId());
            if (order != null && order.orderId() >= firstNewOrderId && step.isChecked()) {
                limits.check(order, step.state());
                slices.check(order, step.state());
            }
        });
        firstNewOrderId = step.state().orders().nextOrderId();
    }

    /** Other checks excuse a faulted strategy. A program makes only one mistake: it may hedge the fills of a leg that is already in use. */
    private void checkFaults(Step step) {
        for (int id = Programs.FIRST; id < Programs.END && step.isChecked(); id++) {
            final StrategySlot slot = step.state().strategies().find(id);
            final Exception fault = slot != null && slot.state() == StrategyState.FAULTED ? slot.lastFault() : null;
            if (fault != null && !fault.toString().contains("a leg belongs to another hedged position")) {
                evidence.fail(Checker.ISOLATED, "strategy " + id + " has faulted: " + fault);
            }
        }
    }

    private void onBotDecision(BotDecisionDecoder message, Step step) {
        final BotStrategy bot = BotStrategy.of(step.state().strategies().find(Programs.BOT));
        if (message.strategyId() != Programs.BOT || bot == null) {
            return;
        }
        final long sequence = bot.lease().epoch() << Integer.SIZE | bot.lease().sequence();
        final boolean isBinding = step.isChecked()
                && sequence != botSequence
                && message.epoch() == bot.lease().epoch()
                && message.sequence() == bot.lease().sequence()
                && step.state().clock().nowNs() - message.eventTimeNs() < FRESH_NS;
        botSequence = sequence;
        final List<Intent> intents = new ArrayList<>();
        message.intents()
                .forEach(each -> intents.add(new Intent(
                        IntentKind.valueOf(each.kind().name()),
                        each.shardId(),
                        each.value(),
                        each.priceTicks(),
                        each.key())));
        onDecision(new Decision(Programs.BOT, intents, false), isBinding, step.state());
    }

    /** @param isExecuted false if the engine may have ignored it, so that it permits what it asks for, but requires nothing */
    private void onDecision(Decision decision, boolean isExecuted, EngineState state) {
        final StrategySlot slot = state.strategies().find(decision.ownerId());
        final boolean isBinding = isExecuted && slot != null && slot.state() == StrategyState.RUNNING;
        if (!decision.isRepeated()) {
            evidence.observer()
                    .onNote("owner-" + decision.ownerId() + " requests "
                            + decision.intents().stream()
                                    .filter(each -> each.kind() != IntentKind.HEDGE_SETTING)
                                    .toList());
        }
        stops.onDecision(decision, isBinding, state);
        hedges.onDecision(decision);
        turnover.onDecision(decision, state);
        completion.onDecision(decision, isBinding, state);
    }

    /** Time without a log entry does not count: the cell has no leader then, which its status shows. */
    private void review(EngineState state) {
        causes.review(state);
        deadlines.beginReview(state, Math.min(evidence.nowNs() - reviewedNs, 2 * REVIEW_EVERY_NS));
        reviewedNs = evidence.nowNs();
        stops.review(state);
        hedges.review(state);
        restraint.review(state);
        slices.review(state);
        liquidations.review(state);
        completion.review(state);
    }

    /** Whether nothing remains to be done, apart from what a lasting and reported cause prevents. */
    public boolean isSettled() {
        return !deadlines.isWaiting();
    }

    /** To be called when the venues have reported all trades. */
    public void finish() {
        funding.finish();
    }

    private boolean hasOutput(int template) {
        return outputs.stream().anyMatch(each -> each.template() == template);
    }
}
