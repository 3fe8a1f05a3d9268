package io.lockstep.simulation.positions;

import io.lockstep.simulation.positions.Action.Kind;
import io.lockstep.simulation.world.TradedWorld;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/** Adds a random subset of features to a script. A feature is a sequence of actions on one shard, each of which a shrinker can remove. */
public final class Combinations {
    /** @param meanMs between two repetitions; 0 if it happens once, before all trading */
    private record Feature(long meanMs, List<Kind> steps) {
        Feature(long meanMs, Kind... steps) {
            this(meanMs, List.of(steps));
        }
    }

    private static final List<Feature> FEATURES = List.of(
            new Feature(0, Kind.USE_LEVERAGE),
            new Feature(0, Kind.EXPOSURE_LIMIT),
            new Feature(0, Kind.PROBE_ENTRY),
            new Feature(0, Kind.USE_TAKE_PROFITS),
            new Feature(12_000, Kind.SET_LEVERAGE),
            new Feature(4_000, Kind.HANDLE_EXITS, Kind.START_PORTFOLIO, Kind.GAP, Kind.EXIT_STRATEGY),
            new Feature(4_000, Kind.BOT_DECISION, Kind.BOT_ADDITION, Kind.CLOSE_SHARD),
            new Feature(3_000, Kind.BOT_ADDITION),
            new Feature(6_000, Kind.SELL_OWN_COINS, Kind.BRACKET),
            new Feature(4_000, Kind.OWNER_LOSS_LIMIT),
            new Feature(4_000, Kind.FUNDING),
            new Feature(8_000, Kind.DROP_PAIR, Kind.RETIRE_PAIR),
            new Feature(6_000, Kind.ADD_PAIR),
            new Feature(12_000, Kind.SHUTDOWN),
            new Feature(8_000, Kind.SHUTDOWN_AT_CANCEL, Kind.SET_STOP),
            new Feature(5_000, Kind.HALT, Kind.GAP, Kind.RESUME));

    private static final int PERCENT = 40;
    private static final long MAX_STEP_MS = 900;

    private Combinations() {}

    public static List<Action> addTo(List<Action> script, long durationMs, int busyShard, SplittableRandom random) {
        final List<Action> all = new ArrayList<>();
        for (Feature feature : FEATURES) {
            final SplittableRandom own = random.split();
            if (own.nextInt(100) < PERCENT) {
                all.addAll(draw(feature, durationMs, busyShard, own));
            }
        }
        all.addAll(script.stream()
                .filter(each -> all.stream().noneMatch(added -> hides(added, each)))
                .toList());
        all.sort(Comparator.comparingLong(Action::atMs));
        return all;
    }

    private static List<Action> draw(Feature feature, long durationMs, int busyShard, SplittableRandom random) {
        if (feature.meanMs == 0) {
            return List.of(new Action(0, feature.steps.getFirst(), busyShard, random.nextInt()));
        }
        final List<Action> actions = new ArrayList<>();
        for (long atMs = random.nextLong(feature.meanMs);
                atMs < durationMs;
                atMs += random.nextLong(2 * feature.meanMs)) {
            final int shardId = random.nextInt(3) > 0 ? busyShard : random.nextInt(TradedWorld.SHARDS);
            for (Kind step : feature.steps) {
                actions.add(new Action(atMs, step, shardId, random.nextInt()));
                atMs += random.nextLong(MAX_STEP_MS);
            }
        }
        return actions;
    }

    /** A change from outside that no gateway sees is a ledger difference. */
    private static boolean hides(Action added, Action outside) {
        return added.kind() == Kind.RETIRE_PAIR
                && added.shardId() == outside.shardId()
                && (outside.kind() == Kind.WITHDRAWAL || outside.kind() == Kind.OUTSIDE_TRADE);
    }
}
