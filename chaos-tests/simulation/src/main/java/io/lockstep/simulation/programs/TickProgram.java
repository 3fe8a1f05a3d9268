package io.lockstep.simulation.programs;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.strategy.Hedging;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** A tick strategy on two legs. Whenever its parameter changes, it makes one random decision with its own orders or its hedged position. */
public final class TickProgram implements Strategy {
    public static final String KIND = "tick-program";

    private final StrategyContext context;
    private final Parameter styleSeed;
    private final Parameter decision;
    private final Variable lastDecision;

    public TickProgram(StrategyContext context) {
        this.context = context;
        styleSeed = context.parameter(ProgramParameters.STYLE, 0, 0, Integer.MAX_VALUE);
        decision = context.parameter(ProgramParameters.DECISION, 0, 0, Integer.MAX_VALUE);
        lastDecision = context.variable(0);
    }

    @Override
    public void onQuote(Shard shard) {
        if (decision.get() != lastDecision.get()) {
            lastDecision.set(decision.get());
            decide(decision.get());
        }
    }

    @Override
    public void onTimer(int tag) {
        decide(tag);
    }

    /** In half of the styles it closes its positions itself. */
    @Override
    public boolean onExit(boolean force) {
        if (!Style.of(styleSeed.get()).reacts() || !context.hedge().isFlat()) {
            return false;
        }
        legs().stream()
                .filter(each -> heldLots(each) != 0)
                .forEach(each -> context.submit(each, exitSide(each), Math.abs(heldLots(each)))
                        .market()
                        .reduceOnly(true));
        context.exited();
        return true;
    }

    private void decide(long seed) {
        if (decision.get() != 0 && legs().stream().allMatch(each -> each.book().bidTicks() > 0)) {
            final Move move = new Move(Style.of(styleSeed.get()), new SplittableRandom(seed));
            move.make();
            Journal.add(new Decision(ownerId(), move.intents, false));
        }
    }

    private List<Shard> legs() {
        return List.of(context.shard(), Objects.requireNonNull(context.otherShard()));
    }

    private int ownerId() {
        return ProgramParameters.ownerOf(styleSeed.get());
    }

    private long heldLots(Shard shard) {
        final long lots = shard.owners().units(ownerId()) / shard.instrument().unitsPerLot();
        return lots - lots % shard.instrument().quantityStepLots();
    }

    private Side exitSide(Shard shard) {
        return heldLots(shard) > 0 ? Side.SELL : Side.BUY;
    }

    /** One decision, and the same in the terms of a bot for the journal. */
    private final class Move {
        private final List<Intent> intents = new ArrayList<>();
        private final Style style;
        private final SplittableRandom random;
        private final Shard shard;

        Move(Style style, SplittableRandom random) {
            this.style = style;
            this.random = random;
            shard = legs().get(random.nextInt(3) / 2);
        }

        void make() {
            switch (style.moves().get(random.nextInt(style.moves().size()))) {
                case ENTER -> enter();
                case CLOSE, REDUCE -> reduce();
                case EXITS -> exit();
                case LIMIT_ORDER -> quote(shard);
                case CANCEL -> changeOrder();
                case RULES -> context.schedule(random.nextLong(TimeUnit.SECONDS.toNanos(1)), random.nextInt());
                case HEDGE, HEDGE_ALL_COINS -> hedge();
                case HEDGE_FILLS -> hedgeFills();
            }
        }

        private void enter() {
            final Side side = entrySide(shard);
            if (!shard.instrument().kind().isSpot() && random.nextInt(5) == 0) {
                context.leverage(shard, 5, random.nextBoolean());
            }
            final Proposal entry = submit(shard, side, style.lots(shard, random));
            switch (random.nextInt(6)) {
                case 0 ->
                    entry.limit(Style.near(shard, random))
                            .timeInForce(TimeInForce.IOC)
                            .retries(random.nextInt(3));
                case 1 -> entry.market().retryUnsentFor(TimeUnit.SECONDS.toNanos(1));
                case 2 -> entry.stop(style.away(shard, side.sign(), random));
                case 3 -> entry.market().stopAt(style.away(shard, -side.sign(), random));
                case 4 -> {
                    entry.market().leads(ListKind.OTO);
                    context.submit(shard, side.opposite(), entry.quantityLots())
                            .stop(style.away(shard, -side.sign(), random))
                            .reduceOnly(true);
                }
                default ->
                    entry.market()
                            .stopAt(style.away(shard, -side.sign(), random))
                            .takeAt(style.away(shard, side.sign(), random));
            }
        }

        private void reduce() {
            final long stepLots = shard.instrument().quantityStepLots();
            final long lots = Math.abs(heldLots(shard)) * random.nextInt(1, 4) / 3 / stepLots * stepLots;
            if (lots > 0) {
                submit(shard, exitSide(shard), lots).market().reduceOnly(true);
            }
        }

        private void exit() {
            if (heldLots(shard) == 0) {
                return;
            }
            final Side side = exitSide(shard);
            final Proposal exit =
                    context.submit(shard, side, Math.abs(heldLots(shard))).reduceOnly(true);
            switch (random.nextInt(6)) {
                case 0 -> exit.takeProfit(note(IntentKind.TAKE_PROFIT, style.away(shard, -side.sign(), random)));
                case 1 ->
                    exit.terms()
                            .type(OrderType.TRAILING_STOP, 0)
                            .trigger(TriggerBy.QUOTE, 0, note(IntentKind.TRAILING_STOP, style.stopPpm() / 3));
                case 2 -> {
                    exit.limit(note(IntentKind.TAKE_PROFIT, style.away(shard, -side.sign(), random)))
                            .leads(ListKind.OCO);
                    context.submit(shard, side, exit.quantityLots())
                            .stop(style.away(shard, side.sign(), random))
                            .reduceOnly(true);
                }
                default -> exit.stop(note(IntentKind.STOP_LOSS, style.away(shard, side.sign(), random)));
            }
        }

        private void quote(Shard leg) {
            final Side side = heldLots(leg) != 0 && random.nextBoolean() ? exitSide(leg) : entrySide(leg);
            submit(leg, side, style.lots(leg, random))
                    .limit(side == Side.BUY ? leg.book().bidTicks() : leg.book().askTicks())
                    .postOnly(random.nextBoolean());
        }

        private void changeOrder() {
            SyntheticOrder order = shard.orders().first();
            while (order != null && (order.strategyId() != ownerId() || random.nextInt(3) == 0)) {
                order = order.nextInShard();
            }
            if (order != null && order.terms().type() == OrderType.LIMIT && random.nextBoolean()) {
                context.replace(order, Style.near(shard, random), order.quantityLots());
            } else if (order != null) {
                note(IntentKind.STOP_LOSS, 0); // the order may be its stop
                context.cancel(order);
            }
        }

        private void hedge() {
            final Shard second = legs().getLast();
            final int side = second.instrument().kind().isSpot()
                    ? -1
                    : entrySide(context.shard()).sign();
            final long lots = random.nextInt(5) == 0 ? 0 : side * style.lots(context.shard(), random);
            intents.add(new Intent(IntentKind.HEDGE_TARGET, context.shard().shardId(), lots, 0, second.shardId()));
            configure(context.hedge().target(lots));
        }

        private void hedgeFills() {
            intents.add(new Intent(
                    IntentKind.HEDGE_FILLS,
                    context.shard().shardId(),
                    0,
                    0,
                    legs().getLast().shardId()));
            configure(context.hedge().hedgeFills());
            quote(context.shard());
        }

        private void configure(Hedging hedge) {
            for (Map.Entry<HedgeSetting, Long> each : style.hedgeSettings().entrySet()) {
                hedge.set(each.getKey(), each.getValue());
            }
        }

        private Proposal submit(Shard leg, Side side, long lots) {
            intents.add(
                    new Intent(side == Side.BUY ? IntentKind.BUY_LIMIT : IntentKind.SELL_LIMIT, leg.shardId(), lots));
            if (leg != context.shard()) {
                return context.submit(leg, side, lots);
            }
            return side == Side.BUY ? context.buy(lots) : context.sell(lots);
        }

        private Side entrySide(Shard leg) {
            return leg.instrument().kind().isSpot() || random.nextBoolean() ? Side.BUY : Side.SELL;
        }

        private long note(IntentKind kind, long value) {
            intents.add(new Intent(kind, shard.shardId(), value));
            return value;
        }
    }
}
