package io.lockstep.simulation.programs;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Draws one decision of a portfolio or a bot, from its positions and the prices. */
public final class RandomDecision {
    private final int ownerId;
    private final List<Shard> shards = new ArrayList<>();
    private final Style style;
    private final SplittableRandom random;
    private final List<Intent> intents = new ArrayList<>();

    private RandomDecision(int ownerId, Slots<Shard> traded, Style style, SplittableRandom random) {
        this.ownerId = ownerId;
        this.style = style;
        this.random = random;
        IntStream.range(0, traded.end())
                .mapToObj(traded::get)
                .filter(each -> each.book().bidTicks() > 0)
                .forEach(shards::add);
    }

    /** Empty if the program does not trade the shard. */
    public static List<Intent> draw(int ownerId, Slots<Shard> traded, Style style, int shardId, long seed) {
        final RandomDecision decision = new RandomDecision(ownerId, traded, style, new SplittableRandom(seed));
        decision.shards.stream().filter(each -> each.shardId() == shardId).forEach(decision::move);
        return decision.intents;
    }

    private void move(Shard shard) {
        switch (style.moves().get(random.nextInt(style.moves().size()))) {
            case ENTER -> enter(shard);
            case CLOSE -> add(IntentKind.TARGET_LOTS, shard, 0);
            case REDUCE -> reduce(shard);
            case EXITS -> moveExits(shard);
            case LIMIT_ORDER -> limitOrder(shard);
            case CANCEL -> cancel(shard);
            case RULES -> rule(shard);
            case HEDGE -> hedge(shard);
            case HEDGE_ALL_COINS -> hedgeAllCoins(shard);
            case HEDGE_FILLS -> hedgeFills(shard);
        }
    }

    private void enter(Shard shard) {
        final int side = side(shard);
        leverage(shard);
        if (oneIn(5)) {
            add(IntentKind.TARGET_WEIGHT, shard, side * random.nextLong(10_000_000, 100_000_000));
        } else {
            add(IntentKind.TARGET_LOTS, shard, side * style.lots(shard, random));
        }
        limit(shard);
        exits(shard, side);
        if (oneIn(4)) {
            add(IntentKind.TAG, shard, 'a' + random.nextInt(26));
        }
    }

    private void reduce(Shard shard) {
        if (random.nextBoolean()) {
            add(IntentKind.PARTIAL_EXIT, shard, oneIn(3) ? 990_000 : random.nextInt(1_000_000));
        } else {
            add(IntentKind.RESIZE, shard, heldLots(shard) * random.nextInt(20, 160) / 100);
        }
        limit(shard);
    }

    private void limit(Shard shard) {
        if (oneIn(4)) {
            intents.add(new Intent(
                    random.nextBoolean() ? IntentKind.LIMIT_OR_MARKET : IntentKind.LIMIT_OR_CANCEL,
                    shard.shardId(),
                    Style.near(shard, random),
                    0,
                    TimeUnit.MILLISECONDS.toNanos(random.nextLong(1, 3_000))));
        }
    }

    private void leverage(Shard shard) {
        if (!shard.instrument().kind().isSpot() && oneIn(4)) {
            intents.add(new Intent(
                    IntentKind.LEVERAGE,
                    shard.shardId(),
                    List.of(3, 5, 8, 20).get(random.nextInt(4)),
                    0,
                    random.nextInt(2)));
        }
    }

    private void moveExits(Shard shard) {
        if (oneIn(6)) {
            add(
                    List.of(IntentKind.STOP_LOSS, IntentKind.TAKE_PROFIT, IntentKind.TRAILING_STOP)
                            .get(random.nextInt(3)),
                    shard,
                    0);
        } else if (heldLots(shard) != 0) {
            exits(shard, Long.signum(heldLots(shard)));
        }
    }

    private void exits(Shard shard, int side) {
        if (!oneIn(3)) {
            add(IntentKind.STOP_LOSS, shard, style.away(shard, -side, random));
        }
        if (oneIn(6)) {
            add(IntentKind.TAKE_PROFIT, shard, style.away(shard, side, random));
        } else if (oneIn(8)) {
            add(IntentKind.TRAILING_STOP, shard, random.nextLong(2_000, style.stopPpm()));
            if (random.nextBoolean()) {
                add(IntentKind.TRAILING_ACTIVATION, shard, style.away(shard, side, random));
            }
        }
    }

    private void limitOrder(Shard shard) {
        final boolean buys = random.nextBoolean() || (shard.instrument().kind().isSpot() && heldLots(shard) == 0);
        intents.add(new Intent(
                buys ? IntentKind.BUY_LIMIT : IntentKind.SELL_LIMIT,
                shard.shardId(),
                style.lots(shard, random),
                oneIn(3) ? style.away(shard, buys ? -1 : 1, random) : Style.near(shard, random),
                random.nextInt(1, 4)));
    }

    private void cancel(Shard shard) {
        switch (random.nextInt(3)) {
            case 0 -> intents.add(new Intent(IntentKind.CANCEL, shard.shardId(), 0, 0, random.nextInt(1, 4)));
            case 1 -> add(IntentKind.CANCEL_ALL, shard, 0);
            default -> add(IntentKind.REPRICE, shard, Style.near(shard, random));
        }
    }

    private void rule(Shard shard) {
        final long durationNs = TimeUnit.SECONDS.toNanos(random.nextLong(8));
        switch (random.nextInt(5)) {
            case 0 -> add(IntentKind.MAX_POSITIONS, shard, random.nextInt(5));
            case 1 -> add(IntentKind.COOLDOWN, shard, durationNs);
            case 2 -> add(IntentKind.PAUSE_ENTRIES, shard, durationNs);
            case 3 ->
                intents.add(new Intent(
                        IntentKind.PROFIT_TARGET, shard.shardId(), oneIn(3) ? -1_000_000 : 5_000, 0, durationNs));
            default -> add(IntentKind.CLEAR_RULES, shard, 0);
        }
    }

    /** Mostly continues the shard's hedged position, if it has one. */
    private void hedge(Shard shard) {
        final HedgedPosition held = shard.owners().hedge(ownerId);
        if (held != null
                && shards.contains(held.first().shard())
                && shards.contains(held.second().shard())
                && !oneIn(8)) {
            hedge(
                    held.first().shard(),
                    held.second().shard(),
                    oneIn(4) ? 0 : side(held.first().shard(), held.second().shard()));
        } else {
            partner(shard).ifPresent(second -> hedge(shard, second, side(shard, second)));
        }
    }

    /** Every coin on the same two accounts and the same side, so that the legs share their margin. */
    private void hedgeAllCoins(Shard shard) {
        partner(shard).ifPresent(second -> {
            final int side = side(shard, second);
            for (Shard first : shards) {
                shards.stream()
                        .filter(each -> first.account() == shard.account()
                                && each.account() == second.account()
                                && isPair(first, each))
                        .forEach(each -> hedge(first, each, side));
            }
        });
    }

    private void hedge(Shard first, Shard second, int side) {
        leverage(random.nextBoolean() ? first : second);
        intents.add(new Intent(
                IntentKind.HEDGE_TARGET, first.shardId(), side * style.lots(first, random), 0, second.shardId()));
        settings(first, second);
        if (side != 0 && random.nextBoolean()) {
            final boolean isFirst = random.nextBoolean();
            exits(isFirst ? first : second, isFirst ? side : -side);
        }
    }

    /** A leg of another hedged position would fault the strategy. */
    private void hedgeFills(Shard shard) {
        partner(shard)
                .filter(second ->
                        shard.owners().hedge(ownerId) == second.owners().hedge(ownerId))
                .ifPresent(second -> {
                    intents.add(new Intent(IntentKind.HEDGE_FILLS, shard.shardId(), 0, 0, second.shardId()));
                    settings(shard, second);
                    limitOrder(shard);
                });
    }

    private void settings(Shard first, Shard second) {
        style.hedgeSettings()
                .forEach((setting, value) -> intents.add(new Intent(
                        IntentKind.HEDGE_SETTING, first.shardId(), value, setting.ordinal(), second.shardId())));
    }

    private Optional<Shard> partner(Shard first) {
        final List<Shard> others =
                shards.stream().filter(each -> isPair(first, each)).toList();
        return others.isEmpty() ? Optional.empty() : Optional.of(others.get(random.nextInt(others.size())));
    }

    private static boolean isPair(Shard first, Shard second) {
        return first != second
                && coin(first).equals(coin(second))
                && !(first.instrument().kind().isSpot()
                        && second.instrument().kind().isSpot());
    }

    private static String coin(Shard shard) {
        return shard.instrument().baseAsset().replaceFirst("^1000", "");
    }

    private int side(Shard shard) {
        return shard.instrument().kind().isSpot() || random.nextBoolean() ? 1 : -1;
    }

    private int side(Shard first, Shard second) {
        return second.instrument().kind().isSpot() ? -1 : side(first);
    }

    private long heldLots(Shard shard) {
        return shard.owners().units(ownerId) / shard.instrument().unitsPerLot();
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    private void add(IntentKind kind, Shard shard, long value) {
        intents.add(new Intent(kind, shard.shardId(), value));
    }
}
