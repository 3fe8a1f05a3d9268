package io.lockstep.bots.run;

import io.lockstep.codecs.BotNote;
import io.lockstep.codecs.log.DecisionEnd;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.gatewayegress.observer.Observer;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.python.BotEvents;
import io.lockstep.python.BotException;
import io.lockstep.python.BotProcess;
import io.lockstep.python.BotResponse;
import io.lockstep.python.BotSpec;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.bot.BotListener;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.bot.DecisionPart;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.portfolio.PortfolioHost;
import io.lockstep.statemachine.engine.portfolio.TradeRules;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.venue.LeverageDesk;
import io.lockstep.statemachine.wire.EngineHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a bot on a replica of the engine. After each log entry beyond the bot's checkpoint it passes that entry's events to Python, and
 * sends the response as a decision. Heartbeats come from the same thread and need a response from Python, so they stop when either hangs.
 */
final class BotFollower implements Observer.Listener {
    private static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(1);

    /** The parameters are repeated for readers that start from a later snapshot. */
    private static final long PARAMETERS_NS = TimeUnit.HOURS.toNanos(1);

    /** The surroundings of a follower. */
    interface Host {
        /** May wait for room. */
        void send(Decision decision);

        void print(String line);

        void stop(BotStopped reason);

        boolean isStopping();

        long nanoTime();
    }

    private final BotProcess python;
    private final CellConfig.Strategy definition;
    private final int listedLegs;
    private final Map<Integer, Long> params;
    private final LeaseClient.Grant grant;
    private final Host host;
    private final DecisionCollector collector;
    private final CompletableFuture<Boolean> isNew = new CompletableFuture<>();

    private @Nullable Attached attached;
    private long entryPosition;
    private long entryTimeNs;
    private long heartbeatDueNs;
    private long parametersDueNs;
    private boolean isCaughtUp;
    private boolean hasResponded;
    private boolean hasReportedNoSelection;
    private VenueEnvironment announced = VenueEnvironment.UNKNOWN;

    /** When bars last closed for a definition with other symbols; 0 if none did, or Python has had them. */
    private long skippedBarsNs;

    /** Python has responded to all events up to here. Guarded by this, like the collector. */
    private long processedPosition;

    private boolean hasEnded;

    private final BotListener skippedBars = new BotListener() {
        @Override
        public void onBars() {
            skippedBarsNs = entryTimeNs;
        }
    };

    private record Attached(BotStrategy bot, BotEvents events, EventRelay relay, EntryGuard guard) {}

    /** @param listedLegs the number of shards that the bot lists; the others are kept for their open trades */
    BotFollower(
            BotProcess python,
            CellConfig.Strategy definition,
            int listedLegs,
            Map<Integer, Long> params,
            LeaseClient.Grant grant,
            Host host) {
        this.python = python;
        this.definition = definition;
        this.listedLegs = listedLegs;
        this.params = params;
        this.grant = grant;
        this.host = host;
        collector = new DecisionCollector(definition.shardIds(), host::print);
        processedPosition = grant.position();
        heartbeatDueNs = host.nanoTime();
        parametersDueNs = heartbeatDueNs;
    }

    /** Whether the strategy has never been started. Completes when the replica has reached this process's lease. */
    CompletableFuture<Boolean> isNew() {
        return isNew;
    }

    @Override
    public void onEntry(EngineHost engine, long position, long timeNs) {
        entryPosition = position;
        entryTimeNs = timeNs;
        final StrategySlot slot = engine.state().strategies().find(definition.id());
        final BotStrategy bot = BotStrategy.of(slot);
        if (!isNew.isDone() && bot != null && bot.lease().epoch() >= grant.epoch()) {
            isNew.complete(bot.isNew());
        }
        final boolean isReplaced = attached != null && bot != attached.bot();
        if (isReplaced && hasPairList() && slot != null && bot != null && isOurs(slot)) {
            attach(bot, engine.state());
        } else if (isReplaced) {
            end(DecisionEnd.COMMIT);
            host.stop(new BotStopped(
                    BotStopped.LOST, "the bot was redefined, or the log has a gap: start the bot again"));
        } else if (attached == null && position > grant.position() && slot != null && bot != null) {
            if (isOurs(slot)) {
                attach(bot, engine.state());
            } else if (slot.kind().equals(definition.kind())) {
                bot.listen(skippedBars);
            }
        }
    }

    /** A change of the symbols must not lose an exit signal. Entries expire by the time at which the bars closed. */
    private void relaySkippedBars(Attached to) {
        if (Stream.of(to.bot().portfolio().periods()).allMatch(period -> period.openNs() <= skippedBarsNs)) {
            to.relay().onBars();
            entryTimeNs = skippedBarsNs;
        }
        skippedBarsNs = 0;
    }

    /** Entries from before a change of the time frames or symbols do not fit this class, and are skipped. */
    private boolean isOurs(StrategySlot slot) {
        return slot.kind().equals(definition.kind())
                && (hasPairList() || shardIds(slot.shards()).equals(definition.shardIds()));
    }

    private static List<Integer> shardIds(Slots<Shard> shards) {
        return IntStream.range(0, shards.end())
                .mapToObj(i -> shards.get(i).shardId())
                .toList();
    }

    private boolean hasPairList() {
        return !python.spec().pairList().isEmpty();
    }

    /** When a pair list has changed the legs, Python constructs the bot again, with the state that it has. */
    private void attach(BotStrategy bot, EngineState state) {
        final Slots<Shard> shards =
                Objects.requireNonNull(state.strategies().find(definition.id())).shards();
        final BotEvents events = new BotEvents(python.spec(), bot.portfolio());
        // The request that is dropped has no callbacks, so Python may not have the checkpoint yet.
        events.restore(hasResponded ? new byte[0] : grant.checkpoint());
        synchronized (this) {
            collector.setShards(shardIds(shards));
        }
        params.forEach(events::param);
        final EventRelay relay = new EventRelay(events, state, host::print);
        if (isRunning(bot, state)) {
            relay.resume();
        }
        bot.listen(relay);
        attached = new Attached(
                bot,
                events,
                relay,
                new EntryGuard(python.spec(), bot.portfolio(), hasPairList() ? shards.end() : listedLegs, relay));
    }

    private boolean isRunning(BotStrategy bot, EngineState state) {
        return bot.isStarted() && state.strategies().mayPropose(definition.id());
    }

    @Override
    public void onApplied(EngineHost engine) {
        if (host.isStopping()) {
            return;
        }
        final boolean isHeartbeatDue = host.nanoTime() - heartbeatDueNs >= 0;
        BotResponse response = null;
        try {
            if (attached != null && entryTimeNs >= collector.wakeNs() && isRunning(attached.bot(), engine.state())) {
                attached.relay().onTimerDue();
            }
            if (attached != null && skippedBarsNs != 0 && isRunning(attached.bot(), engine.state())) {
                relaySkippedBars(attached);
            }
            if (attached != null && (isHeartbeatDue || attached.events().hasCallbacks())) {
                attached.events().checkpoint();
                python.send(attached.events().take());
                response = python.receive();
                hasResponded = true;
            }
            commit(response, isHeartbeatDue);
            if (attached != null && isCaughtUp && (isHeartbeatDue || announced == VenueEnvironment.UNKNOWN)) {
                checkEnvironment(attached.guard());
            }
        } catch (BotException e) {
            onPythonFailed(e);
        }
    }

    private void checkEnvironment(EntryGuard guard) {
        if (guard.environment() != announced) {
            announced = guard.environment();
            host.print("the account is " + announced
                    + (guard.isLiveDryRun()
                            ? ", but dry_run is true: the bot opens no trade, and ends when it has none"
                            : announced == VenueEnvironment.LIVE
                                    ? ": orders trade real money"
                                    : ": no real money is traded"));
        }
        if (guard.lacksSelection() && !hasReportedNoSelection) {
            hasReportedNoSelection = true;
            host.print("its pair list is not applied, because the deployment file does not list the bot: it trades"
                    + " all its shards on paper, and opens no trade on a LIVE account. Use init or apply");
        }
        if (guard.isLiveDryRun() && !guard.hasOpenTrades()) {
            host.stop(
                    new BotStopped(
                            BotStopped.CANNOT_START,
                            "dry_run is true, but the account is LIVE. To trade real money, set it to false in the Freqtrade configuration"));
        }
    }

    private synchronized void commit(@Nullable BotResponse response, boolean isHeartbeatDue) throws BotException {
        if (hasEnded) {
            return;
        } else if (response != null && attached != null) {
            collector.beginResponse();
            response.deliver(collector);
            collector.filter(attached.guard());
        }
        if (collector.managesTrades()
                && attached != null
                && !attached.bot().portfolio().rules().areAvailable()) {
            throw new BotException(TradeRules.UNAVAILABLE);
        } else if (collector.setsLeverage()
                && attached != null
                && !attached.bot().portfolio().rules().canSetLeverage()) {
            throw new BotException(LeverageDesk.UNAVAILABLE);
        } else if (collector.adjustsTrades()
                && attached != null
                && !attached.bot().portfolio().rules().canAdjustTrades()) {
            throw new BotException(TradeRules.CANNOT_ADJUST);
        } else if (collector.hedges()
                && attached != null
                && !attached.bot().portfolio().rules().canHedge()) {
            throw new BotException(PortfolioHost.CANNOT_HEDGE);
        }
        if (collector.intentCount() > DecisionPart.MAX_INTENTS) {
            throw new BotException(definition.name() + " made " + collector.intentCount()
                    + " orders, targets and exits in one event, but " + DecisionPart.MAX_INTENTS + " are allowed");
        }
        processedPosition = Math.max(processedPosition, entryPosition);
        if (collector.intentCount() > 0 || isHeartbeatDue) {
            heartbeatDueNs = host.nanoTime() + HEARTBEAT_NS;
            host.send(withParametersIfDue(collector.take(processedPosition, entryTimeNs, DecisionEnd.COMMIT)));
        }
    }

    /** Never with intents, whose own reasons must be in the decision's last message. */
    private Decision withParametersIfDue(Decision decision) {
        if (!decision.intents().isEmpty() || host.nanoTime() - parametersDueNs < 0) {
            return decision;
        }
        parametersDueNs = host.nanoTime() + PARAMETERS_NS;
        final List<String> assignments = new ArrayList<>();
        for (final BotSpec.Param param : python.spec().params()) {
            assignments.add(param.name() + "=" + param.text(params.getOrDefault(assignments.size(), param.initial())));
        }
        return decision.with(BotNote.PARAMETER, assignments);
    }

    /**
     * An error in the bot's code faults the strategy, and its event is not repeated. If Python was killed, nothing is sent: a successor
     * repeats the events since the last decision, and keeps the resting orders if it comes in time.
     */
    private synchronized void onPythonFailed(BotException failure) {
        final boolean isBotsError = failure.getCause() == null;
        if (isBotsError && !hasEnded) {
            host.send(withParametersIfDue(collector.takeWithoutIntents(entryPosition, entryTimeNs, DecisionEnd.FAULT))
                    .with(BotNote.ERROR, List.of(String.valueOf(failure.getMessage()))));
        }
        hasEnded |= isBotsError || !host.isStopping();
        host.stop(new BotStopped(
                isBotsError ? BotStopped.BOT_ERROR : BotStopped.LOST, String.valueOf(failure.getMessage())));
    }

    /** Sends the last decision, with the latest checkpoint. May be called on any thread, also while Python works. */
    synchronized void end(DecisionEnd how) {
        if (!hasEnded) {
            hasEnded = true;
            host.send(collector.takeWithoutIntents(processedPosition, 0, how));
        }
    }

    @Override
    public void onGap(long from, long to) {
        host.print("the log no longer has the positions " + from + " to " + to + ", so the bot misses their events");
    }

    /** A slow replay also runs dry, so this counts only once the replica has reached this process's lease. */
    @Override
    public void onCaughtUp(EngineHost engine) {
        isCaughtUp = isNew.isDone();
    }

    @Override
    public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId) {}

    @Override
    public void onFailure(Throwable failure) {
        host.stop(
                EventStreamException.isLostHistory(failure)
                        ? BotStopped.byRestore()
                        : new BotStopped(BotStopped.LOST, "cannot replay the log: " + failure));
    }
}
