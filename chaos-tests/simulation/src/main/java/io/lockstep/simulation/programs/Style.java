package io.lockstep.simulation.programs;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * What stays the same in all decisions of a program.
 *
 * @param moves a random subset, with repetitions as weights
 * @param maxUsdt the largest value of a target; a wallet has 1,000 USDT
 * @param stopPpm the largest distance of an exit
 * @param repeats whether it repeats its last hedged target at each quote
 * @param reacts whether a fill can cause a decision
 */
public record Style(
        List<Move> moves,
        long maxUsdt,
        long stopPpm,
        boolean repeats,
        boolean reacts,
        Map<HedgeSetting, Long> hedgeSettings) {
    enum Move {
        ENTER(4),
        CLOSE(1),
        REDUCE(1),
        EXITS(2),
        LIMIT_ORDER(2),
        CANCEL(1),
        RULES(1),
        HEDGE(6),
        HEDGE_ALL_COINS(2),
        HEDGE_FILLS(1);

        private final int weight;

        Move(int weight) {
            this.weight = weight;
        }
    }

    public static Style of(long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Move> moves = new ArrayList<>(List.of(Move.HEDGE));
        for (Move move : Move.values()) {
            moves.addAll(Collections.nCopies(random.nextInt(move == Move.RULES ? 4 : 2) == 0 ? move.weight : 0, move));
        }
        return new Style(
                moves,
                List.of(150, 300, 300, 900, 3_000, 6_000).get(random.nextInt(6)),
                random.nextBoolean() ? 10_000 : 60_000,
                random.nextInt(3) == 0,
                random.nextInt(3) == 0,
                HedgeSettings.draw(random.nextLong()));
    }

    /** In whole steps. It is sometimes below the minimum order. */
    public long lots(Shard shard, SplittableRandom random) {
        final long usdt = random.nextInt(12) == 0 ? random.nextLong(1, 12) : random.nextLong(maxUsdt / 5, maxUsdt);
        final long lots = usdt
                * 10_000_000_000L
                / shard.instrument().notionalUnits(shard.book().bidTicks(), 100);
        return Math.ceilDiv(lots, shard.instrument().quantityStepLots())
                * shard.instrument().quantityStepLots();
    }

    /** An exit's price above or below the market. */
    long away(Shard shard, int direction, SplittableRandom random) {
        return shard.book().bidTicks()
                + direction * shard.book().bidTicks() * random.nextLong(2_000, stopPpm) / 1_000_000;
    }

    /** A limit price that the market is likely to reach. */
    static long near(Shard shard, SplittableRandom random) {
        return shard.book().bidTicks() + shard.book().bidTicks() * random.nextLong(-200, 200) / 1_000_000;
    }
}
