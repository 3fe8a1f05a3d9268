package io.lockstep.edge.api;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.codecs.Unit;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.SetParameter;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.MaxLength;
import io.lockstep.commands.json.Numeric;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Envelope;
import io.lockstep.edge.people.HookSecret;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.Tokens;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Strategies;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.hook.HookStrategy;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.wire.Names;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Routes that define hooks and manage their secrets. Secrets are not in the log, so a restore cannot bring back a revoked one. */
public final class HookRoutes {
    record DefineHook(
            @Doc("The shards that it may trade, separated by commas") @Numeric @MaxLength(8_000)
            String shards,

            @Doc("The largest value of its position on each shard, in the settlement asset") @Numeric
            String maxPosition) {}

    record Hook(
            String name,
            StrategyState state,
            List<String> shards,
            Decimal maxPosition,
            @Doc("The settlement asset") String asset,

            @Doc("The user who created its secret; absent without a secret") @Nullable
            String user) {}

    record HookUrl(
            @Doc("Contains the secret, and is shown only once")
            String url) {}

    private final Replica replica;
    private final CommandDesk desk;
    private final People people;
    private final Supplier<String> publicUrl;
    private final String cell;

    /** @param cell its name if the edge serves several; otherwise empty */
    public HookRoutes(Replica replica, CommandDesk desk, People people, Supplier<String> publicUrl, String cell) {
        this.replica = replica;
        this.desk = desk;
        this.people = people;
        this.publicUrl = publicUrl;
        this.cell = cell;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/hooks", "List the hooks")
                        .requires(Scope.READ)
                        .returns(
                                new TypeReference<Envelope<List<Hook>>>() {},
                                _ -> replica.ask(host -> Envelope.of(host, hooks(host.state())))),
                Route.put("/v1/hooks/{hook}", "Define and start a hook, or change its shards and size cap")
                        .requires(Scope.STRATEGIES)
                        .body(DefineHook.class)
                        .returns(Hook.class, this::define),
                Route.post("/v1/hooks/{hook}/secret", "Create or replace a hook's secret")
                        .requires(Scope.TRADE)
                        .returns(HookUrl.class, this::createSecret),
                Route.delete("/v1/hooks/{hook}/secret", "Revoke a hook's secret")
                        .requires(Scope.HALT)
                        .returnsNothing(this::revokeSecret));
    }

    private List<Hook> hooks(EngineState state) {
        return Strategies.all(state)
                .filter(slot -> HookStrategy.of(slot) != null)
                .map(slot -> describe(state, slot.name()))
                .toList();
    }

    private Hook describe(EngineState state, String name) {
        final StrategySlot slot = find(state, name);
        final HookSecret secret = people.hookSecret(key(name));
        return new Hook(
                name,
                slot.state(),
                IntStream.range(0, slot.shards().end())
                        .mapToObj(
                                i -> new Names(state).shard(slot.shards().get(i).shardId()))
                        .toList(),
                Decimal.money(Objects.requireNonNull(HookStrategy.of(slot)).maxPositionUnits()),
                slot.context().shard().instrument().settleAsset(),
                secret == null ? null : secret.person());
    }

    static StrategySlot find(EngineState state, String name) {
        return Strategies.all(state)
                .filter(slot -> HookStrategy.of(slot) != null && slot.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Problem(ProblemType.NOT_FOUND, "there is no hook named \"" + name + '"')
                        .withRemedy("Define it on the Webhooks page."));
    }

    private String key(String hook) {
        return (cell.isEmpty() ? "" : Route.part(cell) + "/") + Route.part(hook);
    }

    /** Each step can be repeated, so the same request completes a definition that was interrupted. */
    private Hook define(Call call) {
        final DefineHook wanted = call.body(DefineHook.class);
        final String name = BotRoutes.name("hook", call.path("hook"));
        replica.awaitCurrent();
        final Directory directory = new EngineQueries(replica::ask).directory();
        check(directory, wanted);
        send(
                call,
                new DefineStrategy(
                        Integer.toString(idOf(directory, name)), name, HookStrategy.KIND, wanted.shards(), null));
        final Hook before = replica.ask(host -> describe(host.state(), name));
        if (before.state() == StrategyState.STOPPED && before.maxPosition().equals(Decimal.money(0))) {
            send(call, new ControlStrategy(name, StrategyAction.START));
        }
        send(call, new SetParameter(name, HookStrategy.MAX_POSITION, wanted.maxPosition()));
        return replica.ask(host -> describe(host.state(), name));
    }

    /** Runs before the first step, because a definition cannot be removed. */
    private static void check(Directory directory, DefineHook wanted) {
        if (directory.level() < Behaviour.HOOKS.level()) {
            throw new Problem(
                            ProblemType.CONFLICT,
                            "hooks need behaviour level " + Behaviour.HOOKS.level() + ", but the cell is at level "
                                    + directory.level())
                    .withRemedy("Run lockstep command upgrade.");
        }
        final List<String> assets =
                Problem.unlessInvalid(() -> Stream.of(wanted.shards().split(",", -1))
                        .map(each -> directory.shard(each.strip()).settleAsset())
                        .distinct()
                        .toList());
        if (assets.size() > 1) {
            throw Problem.invalid(
                    "shards", "must settle in one asset, but settle in " + assets, "Define a hook for each asset.");
        }
        try {
            Unit.money(assets.getFirst()).parse("maxPosition", wanted.maxPosition(), 1, Long.MAX_VALUE);
        } catch (IllegalArgumentException e) {
            throw new Problem(ProblemType.INVALID_VALUE, String.valueOf(e.getMessage()));
        }
    }

    private static int idOf(Directory directory, String name) {
        for (final Directory.Strategy known : directory.strategies()) {
            if (known.name().equalsIgnoreCase(name)) {
                if (!known.kind().equals(HookStrategy.KIND)) {
                    throw new Problem(
                                    ProblemType.CONFLICT,
                                    '"' + name + "\" names a strategy of the kind " + known.kind())
                            .withRemedy("Choose another name.");
                }
                return known.id();
            }
        }
        return directory.freeStrategyId(name);
    }

    private void send(Call call, OperatorCommand command) {
        if (desk.send(call.caller().person(), command).outcome() != CommandResult.Outcome.DONE) {
            throw new Problem(ProblemType.NOT_READY, "the cell did not respond, so the hook may be incomplete")
                    .withRemedy("Repeat the request.");
        }
    }

    private HookUrl createSecret(Call call) {
        final Person person = call.signedIn().person();
        desk.principal(person);
        final String name =
                replica.ask(host -> find(host.state(), call.path("hook")).name());
        final String secret = Tokens.draw();
        people.setHookSecret(key(name), new HookSecret(person.name(), Tokens.digest(secret)));
        return new HookUrl(publicUrl.get() + SignalRoutes.PATH.replace("{hook}", Route.part(name)) + "?secret=" + secret
                + (cell.isEmpty() ? "" : "&cell=" + Route.part(cell)));
    }

    /** Works without the cell. */
    private Map<String, String> revokeSecret(Call call) {
        if (people.hookSecret(key(call.path("hook"))) == null) {
            throw new Problem(ProblemType.NOT_FOUND, "no hook named \"" + call.path("hook") + "\" has a secret")
                    .withRemedy("GET /v1/hooks lists the hooks.");
        }
        people.setHookSecret(key(call.path("hook")), null);
        return Map.of();
    }

    /** The user in whose name a secret sends signals; null if it is not the hook's. */
    @Nullable
    Person authenticate(String hook, String secret) {
        final HookSecret known = people.hookSecret(key(hook));
        return known != null && known.matches(secret) ? people.find(known.person()) : null;
    }
}
