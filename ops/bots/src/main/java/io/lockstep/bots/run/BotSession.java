package io.lockstep.bots.run;

import io.lockstep.bots.link.CellLink;
import io.lockstep.codecs.log.DecisionEnd;
import io.lockstep.commands.cell.Directory;
import io.lockstep.gatewayegress.observer.Observer;
import io.lockstep.gatewayingress.command.BotRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.process.WriterId;
import io.lockstep.python.BotProcess;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One process's time as the holder of a bot's lease: from the registration to the release. */
final class BotSession implements BotFollower.Host {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(5);

    /**
     * @param jars of the cell's Java strategies, for the replica
     * @param keepsStopped whether a strategy that an operator has stopped stays stopped
     */
    record Options(
            OperatorConfig operator,
            String jars,
            BotSettings settings,
            List<Integer> accounts,
            HistorySource history,
            boolean keepsStopped,
            boolean isStrict) {}

    private final BotProcess python;
    private final BotDefinition definition;
    private final Options options;
    private final Consumer<String> output;
    private final CompletableFuture<BotStopped> end;
    private final LeaseClient lease;
    private final CellLink link;

    /** @param end stops the session when it is completed */
    BotSession(
            BotProcess python,
            BotDefinition definition,
            Options options,
            Consumer<String> output,
            CompletableFuture<BotStopped> end)
            throws IOException {
        this.python = python;
        this.definition = definition;
        this.options = options;
        this.output = output;
        this.end = end;
        final OperatorConfig operator = options.operator();
        lease = new LeaseClient(WriterId.draw(), end);
        link = new CellLink(
                "bot", operator.cluster(), operator.principals().read().require(operator.principal()), lease);
    }

    /** Always ends with an exception, which is a {@link BotStopped} unless the bot could not be started. */
    void run() throws IOException {
        try (link) {
            final Registered registered = withRegistry(this::register);
            final List<Directory.Shard> shards = registered.shards();
            final int id = registered.id();
            final LeaseClient.Grant grant = claim(id);
            // Only the holder of the lease changes the definition, so a standby does not disturb a running bot.
            final CellConfig.Strategy strategy = withRegistry(registry -> redefine(registry, id, shards(registry)));
            final BotFollower follower = new BotFollower(
                    python, strategy, shards.size(), options.settings().params(), grant, this);
            final Observer observer = link.follow(grant.position(), options.jars(), (_, _, _, _) -> {}, follower);
            try {
                final boolean staysStopped = options.keepsStopped() && grant.epoch() > 1 && !isNew(follower);
                withRegistry(registry -> prepare(registry, strategy, staysStopped));
                print("running as strategy " + id + " on " + BotRegistry.names(shards) + ", in epoch " + grant.epoch()
                        + (grant.checkpoint().length == 0
                                ? ""
                                : ", with its state from log position " + grant.position()));
                throw end.join();
            } finally {
                stop(new BotStopped(BotStopped.CANNOT_START, "the bot was not started"));
                finish(follower, observer);
            }
        }
    }

    private record Registered(int id, List<Directory.Shard> shards) {}

    private Registered register(BotRegistry registry) throws IOException {
        final Directory.Strategy known = registry.find(definition.name());
        final List<Directory.Shard> shards = shards(registry);
        return new Registered(
                known != null
                        ? known.id()
                        : registry.define(definition.name(), definition.kind(), shards)
                                .id(),
                shards);
    }

    /** An earlier process may have ended during the warm-up, before it could start the strategy. */
    private boolean isNew(BotFollower follower) throws IOException {
        if (withRegistry(this::state) != StrategyState.STOPPED) {
            return false;
        }
        CompletableFuture.anyOf(follower.isNew(), end).join();

        if (end.isDone()) {
            throw end.join();
        }
        return follower.isNew().join();
    }

    private StrategyState state(BotRegistry registry) throws IOException {
        return Objects.requireNonNull(registry.find(definition.name())).state();
    }

    /** The shards of a bot with a pair list are chosen for it. */
    private List<Directory.Shard> shards(BotRegistry registry) throws IOException {
        final List<Directory.Shard> selected =
                definition.spec().pairList().isEmpty() ? List.of() : registry.shardsOf(definition.name());
        return selected.isEmpty() ? definition.shards(registry, options.accounts()) : selected;
    }

    @FunctionalInterface
    private interface Registration<T extends @Nullable Object> {
        T apply(BotRegistry registry) throws IOException;
    }

    /** A desk's session lives only while it is polled, so none is kept across a wait. */
    private <T extends @Nullable Object> T withRegistry(Registration<T> step) throws IOException {
        try (OperatorDesk desk = new OperatorDesk(options.operator(), link.aeronDirectory())) {
            return step.apply(
                    new BotRegistry(new Commands(desk, options.operator().timeoutNs())));
        }
    }

    private LeaseClient.Grant claim(int strategyId) throws BotStopped {
        final CompletableFuture<LeaseClient.Grant> grant = lease.claim(strategyId);
        link.wake();
        CompletableFuture.anyOf(grant, end, lease.refusal()).join();
        if (!grant.isDone() && !end.isDone()) {
            print("another copy holds the lease in epoch " + lease.refusal().join() + ": standing by until it stops");
            CompletableFuture.anyOf(grant, end).join();
        }
        if (end.isDone()) {
            throw end.join();
        }
        return grant.join();
    }

    private CellConfig.Strategy redefine(BotRegistry registry, int id, List<Directory.Shard> listed)
            throws IOException {
        final String kind = definition.kindAfter(
                Objects.requireNonNull(registry.find(definition.name())).kind());
        final CellConfig.Strategy strategy = registry.redefine(id, definition.name(), kind, listed);
        final List<Integer> kept =
                strategy.shardIds().subList(listed.size(), strategy.shardIds().size());
        registry.shards(List.of()).stream()
                .filter(shard -> kept.contains(shard.id()))
                .forEach(shard -> print(shard.name()
                        + " is no longer listed: it gets no entries, and its open trade is managed to its end"));
        return strategy;
    }

    private CellConfig.Strategy prepare(BotRegistry registry, CellConfig.Strategy strategy, boolean staysStopped)
            throws IOException {
        for (final Map.Entry<String, String> parameter :
                options.settings().engineParameters().entrySet()) {
            registry.set(strategy, parameter.getKey(), parameter.getValue());
        }
        registry.warmUp(strategy, options.history()).forEach(output);
        final StrategyState state = state(registry);
        if (state == StrategyState.PAUSED || (state == StrategyState.STOPPED && staysStopped)) {
            print("the strategy is " + state + ", and trades after lockstep strategy "
                    + (state == StrategyState.PAUSED ? "resume " : "start ") + definition.name());
        } else if (state == StrategyState.STOPPED || state == StrategyState.FAULTED) {
            registry.start(strategy, options.isStrict());
        }
        return strategy;
    }

    private void finish(BotFollower follower, Observer observer) {
        final int exitCode = end.join().exitCode();
        if (exitCode == BotStopped.ON_REQUEST || exitCode == BotStopped.CANNOT_START) {
            follower.end(DecisionEnd.RELEASE);
        }
        final long deadlineNs =
                System.nanoTime() + (exitCode == BotStopped.FENCED || end.join().isRestored() ? 0 : DRAIN_NS);
        while (!lease.isDrained() && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(POLL_NS);
        }
        observer.close();
    }

    @Override
    public void send(Decision decision) {
        while (lease.isFull() && !end.isDone()) {
            LockSupport.parkNanos(POLL_NS);
        }
        lease.send(decision);
        link.wake();
    }

    @Override
    public void print(String line) {
        output.accept(definition.name() + ": " + line);
    }

    @Override
    public void stop(BotStopped reason) {
        end.complete(reason);
    }

    @Override
    public boolean isStopping() {
        return end.isDone();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }
}
