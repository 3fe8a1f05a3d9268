package io.lockstep.simulation.positions;

import io.lockstep.simulation.positions.Action.Kind;
import io.lockstep.simulation.world.Markets;
import io.lockstep.simulation.world.TradedMarket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/** The script of a world with programs: their decisions, and a random subset of the commands, limits and events. */
public final class ProgramScript {
    /** @param percent of the worlds that have it */
    private record Feature(int percent, long meanMs, List<Kind> kinds) {
        Feature(int percent, long meanMs, Kind... kinds) {
            this(percent, meanMs, List.of(kinds));
        }
    }

    private static final int ISOLATED_PERCENT = 30;

    private static final List<Feature> FEATURES = List.of(
            new Feature(100, 1_200, Kind.DECISION),
            new Feature(40, 600, Kind.DECISION),
            new Feature(100, 5_000, Kind.RESUME, Kind.DELETE_KILL_FILE),
            new Feature(70, 5_000, Kind.GAP),
            new Feature(50, 8_000, Kind.JOINT_JUMP),
            new Feature(40, 10_000, Kind.TREND),
            new Feature(50, 3_000, Kind.FUNDING),
            new Feature(
                    30,
                    2_500,
                    Kind.MARKET_ORDER,
                    Kind.LIMIT_ORDER,
                    Kind.BRACKET,
                    Kind.OTO,
                    Kind.OCO,
                    Kind.STOP,
                    Kind.STOP_LIMIT,
                    Kind.TRAILING_STOP,
                    Kind.TAKE_PROFIT),
            new Feature(25, 3_000, Kind.BOT_DECISION, Kind.SIGNAL, Kind.START_TICK_STRATEGY, Kind.START_PORTFOLIO),
            new Feature(35, 4_000, Kind.CLOSE_TRADE),
            new Feature(30, 5_000, Kind.SET_STOP),
            new Feature(15, 8_000, Kind.CLOSE_SHARD, Kind.CANCEL, Kind.CANCEL_ALL, Kind.AMEND),
            new Feature(15, 6_000, Kind.ASSIGN),
            new Feature(40, 5_000, Kind.CONTROL_STRATEGY),
            new Feature(15, 8_000, Kind.REDEFINE),
            new Feature(25, 10_000, Kind.RESTRICT, Kind.HALT),
            new Feature(10, 15_000, Kind.CREATE_KILL_FILE),
            new Feature(30, 6_000, Kind.LIMIT),
            new Feature(55, 8_000, Kind.BINDING_LIMIT),
            new Feature(10, 12_000, Kind.LOSS_LIMIT, Kind.OWNER_LOSS_LIMIT, Kind.SET_LEVERAGE),
            new Feature(20, 8_000, Kind.OUTSIDE_TRADE, Kind.OUTSIDE_CANCEL),
            new Feature(15, 12_000, Kind.LIQUIDATION, Kind.DELEVERAGING),
            new Feature(15, 12_000, Kind.MARGIN_WITHDRAWAL),
            new Feature(20, 12_000, Kind.OUTAGE, Kind.MAINTENANCE, Kind.LOST_RESPONSES),
            new Feature(30, 8_000, Kind.FEED_DOWN),
            new Feature(15, 10_000, Kind.REJECTIONS),
            new Feature(8, 20_000, Kind.SHUTDOWN, Kind.FAILOVER_AT_CANCEL),
            new Feature(8, 20_000, Kind.RESTORE),
            new Feature(15, 2_500, Kind.WORKED_ORDER),
            new Feature(20, 4_000, Kind.FILTERS),
            new Feature(20, 2_000, Kind.HISTORY),
            new Feature(15, 1_000, Kind.UNCHECKED_COMMAND),
            new Feature(50, 5_000, Kind.MONITORING),
            new Feature(30, 8_000, Kind.MARGIN_CALL),
            new Feature(8, 3_000, Kind.BUDGET),
            new Feature(8, 10_000, Kind.UNLISTED_CHANGE),
            new Feature(8, 5_000, Kind.OTHER_LEGS),
            new Feature(40, 4_000, Kind.CLOSE_LEG),
            new Feature(30, 5_000, Kind.LEG_LOSS_LIMIT),
            new Feature(30, 10_000, Kind.DEEP_BOOKS));

    private ProgramScript() {}

    /** Most actions strike the markets of one coin, so that they meet. */
    public static List<Action> draw(SplittableRandom random, long durationMs, Markets markets, int busyShard) {
        final List<TradedMarket> busy = markets.ofCoin(markets.get(busyShard).coin());
        final List<Action> script = new ArrayList<>();
        for (Feature feature : FEATURES) {
            final SplittableRandom own = random.split();
            final boolean isOn = own.nextInt(100) < feature.percent;
            for (long atMs = own.nextLong(feature.meanMs);
                    isOn && atMs < durationMs;
                    atMs += own.nextLong(2 * feature.meanMs)) {
                final List<TradedMarket> among = own.nextInt(4) > 0 ? busy : markets.all();
                script.add(new Action(
                        atMs,
                        feature.kinds.get(own.nextInt(feature.kinds.size())),
                        among.get(own.nextInt(among.size())).id(),
                        own.nextInt()));
            }
        }
        if (random.nextInt(100) < ISOLATED_PERCENT) { // a venue changes the margin mode only without a position
            markets.all().stream()
                    .filter(each -> !each.isSpot())
                    .forEach(each -> script.addFirst(new Action(0, Kind.ISOLATE_MARGIN, each.id(), random.nextInt())));
        }
        script.sort(Comparator.comparingLong(Action::atMs));
        return script;
    }
}
