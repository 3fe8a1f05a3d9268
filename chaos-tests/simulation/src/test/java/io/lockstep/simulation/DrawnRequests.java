package io.lockstep.simulation;

import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.RiskLimitSetDecoder;
import io.lockstep.codecs.log.StrategyParameterSetDecoder;
import io.lockstep.simulation.positions.Action;
import io.lockstep.simulation.positions.Users;
import io.lockstep.simulation.stops.Message;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.Programs;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Runs short, dense worlds with programs, and records what they request. {@link DrawnRequestsTest} loads it with instrumented programs. */
public final class DrawnRequests implements ClusterObserver {
    private static final int MAX_WORLDS = 60;
    private static final long DURATION_MS = 3_000;
    private static final Set<String> DRAWN = new HashSet<>();

    private DrawnRequests() {}

    public static void note(Object request) {
        DRAWN.add(request instanceof HedgeSetting ? "tick " + request : request.toString());
    }

    /** Stops as soon as everything that is expected has been drawn. */
    public static Set<String> draw(Set<String> expected, Path directory) throws IOException {
        for (long seed : LongStream.iterate(1, each -> each + 1)
                .filter(Knobs::hasPrograms)
                .limit(MAX_WORLDS)
                .toArray()) {
            if (!DRAWN.containsAll(expected)) {
                run(seed, Files.createDirectory(directory.resolve("world-" + seed)));
            }
        }
        return DRAWN;
    }

    private static void run(long seed, Path directory) throws IOException {
        final Knobs knobs = Knobs.of(seed, true, Levels.NEWEST, null);
        final SplittableRandom random = new SplittableRandom(seed);
        final ClusterObserver observer = new DrawnRequests();
        try (World world = new World(knobs.world(), seed, directory, observer)) {
            world.start();
            final Users users = new Users(world, observer, script(knobs, random), knobs.busyShardOf(seed), random);
            users.start(random);
            world.market().deepen();
            final long untilNs = world.time().nowNs() + DURATION_MS * VirtualTime.MS;
            while (world.time().nowNs() < untilNs) {
                users.poll();
                world.tick();
            }
        }
    }

    /** More of the kinds that the seed's own script has. Commands and limits come last, because they suppress trading. */
    private static List<Action> script(Knobs knobs, SplittableRandom random) {
        final List<Action> script = new ArrayList<>();
        for (long atMs = 0; atMs < DURATION_MS; atMs += 2) {
            final Action.Kind kind = atMs < 2_000
                    ? Action.Kind.DECISION
                    : atMs < 2_200 ? Action.Kind.CONTROL_STRATEGY : Action.Kind.LIMIT;
            if (knobs.actions().stream().anyMatch(each -> each.kind() == kind)
                    && (kind != Action.Kind.DECISION || atMs % 10 == 0)) {
                script.add(new Action(
                        atMs, kind, random.nextInt(knobs.world().markets().size()), random.nextInt()));
            }
        }
        return script;
    }

    @Override
    public void onApplied(LogEntry entry, EngineState state) {
        if (entry.kind() != LogEntry.Kind.MESSAGE) {
            return;
        }
        final Message input = new Message(entry.bytes());
        if (input.template() == BotDecisionDecoder.TEMPLATE_ID) {
            input.as(new BotDecisionDecoder()).intents().forEach(DrawnRequests::noteIntent);
        } else if (input.template() == StrategyParameterSetDecoder.TEMPLATE_ID) {
            final StrategyParameterSetDecoder set = input.as(new StrategyParameterSetDecoder());
            note(set.strategyId() == Programs.PAIR ? "pair " + set.parameter() : "");
        } else if (input.template() == RiskLimitSetDecoder.TEMPLATE_ID) {
            IntStream.range(0, state.scopes().all().end())
                    .mapToObj(state.scopes().all()::get)
                    .forEach(DrawnRequests::noteLimits);
        }
    }

    private static void noteIntent(BotDecisionDecoder.IntentsDecoder intent) {
        note("bot " + intent.kind());
        if (intent.kind() == io.lockstep.codecs.log.IntentKind.HEDGE_SETTING) {
            note("bot " + HedgeSetting.values()[(int) intent.priceTicks()]);
        }
    }

    private static void noteLimits(RiskScope scope) {
        for (RiskLimit limit : RiskLimit.values()) {
            if (scope.limits().has(limit)) {
                note(scope.kind() + " " + limit);
            }
        }
    }

    @Override
    public void onViolation(Checker checker, String what) {
        // The real worlds judge the engine.
    }
}
