package io.lockstep.simulation.positions;

import io.lockstep.commands.AmendOrder;
import io.lockstep.commands.AssignPosition;
import io.lockstep.commands.CancelOrder;
import io.lockstep.commands.CloseTrade;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.SetStop;
import io.lockstep.simulation.harm.ApiView;
import io.lockstep.simulation.harm.Owner;
import io.lockstep.simulation.stops.UserView;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** The operator's commands on one shard's orders and positions. Most options are left at their defaults. */
record ManualOrders(World world, Console console, int shardId, SplittableRandom random) {
    void market() {
        place(random.nextInt(4) == 0 ? -entrySide() : entrySide(), lots(), "");
    }

    /** More than the operator's position, so that the rest are the wallet's own coins or those of strategies. */
    void sellCoins() {
        if (traded().isSpot()) {
            place(-1, inSteps(Math.max(0, held(SyntheticOrder.NO_STRATEGY))) + lots(), entryPrice(-1));
        }
    }

    void limit() {
        final int side = random.nextBoolean() ? 1 : -1;
        place(side, lots(), " price=" + away(-side) + oneIn(5, " reduceOnly") + oneIn(8, " expiresAfter=3s"));
    }

    /** An order that the engine works in several attempts. */
    void worked() {
        final int side = exitSide();
        final long partLots = lots();
        final String options = switch (random.nextInt(3)) {
            case 0 -> " price=" + traded().price(bid()) + " displayQuantity=" + traded().quantity(partLots);
            case 1 -> " twapDuration=2s twapSlices=" + random.nextInt(2, 5);
            default -> " price=" + traded().price(bid()) + " timeInForce=IOC retries=3";
        };
        place(side, 2 * partLots + lots(), options + oneIn(3, " reduceOnly"));
    }

    void bracket() {
        final int side = entrySide();
        place(
                side,
                lots(),
                entryPrice(side) + " bracketTakeProfit=" + away(side) + " bracketStop=" + away(-side) + trigger());
    }

    void oto() {
        final int side = entrySide();
        final long stop = awayTicks(-side);
        place(
                side,
                2 * lots(),
                entryPrice(side) + " otoStop=" + traded().price(stop) + oneIn(5, " otoPrice=" + limitOf(-side, stop))
                        + trigger());
    }

    void oco() {
        final int side = exitSide();
        exit(side, " price=" + away(-side) + " ocoStop=" + away(side));
    }

    void stop(boolean hasLimit) {
        final int side = exitSide();
        final long stop = awayTicks(side);
        exit(
                side,
                " stop=" + traded().price(stop) + (hasLimit ? " price=" + limitOf(side, stop) : "")
                        + oneIn(12, " expiresAfter=5s"));
    }

    void trailingStop() {
        exit(exitSide(), " trailingDistance=0." + random.nextInt(1, 10) + "%");
    }

    void takeProfit() {
        final int side = exitSide();
        exit(side, " takeProfit=" + away(-side));
    }

    void setStop() {
        final int owner = holder();
        console.send(SetStop.class, trade(owner) + " price=" + away(held(owner) < 0 ? 1 : -1));
    }

    void closeTrade() {
        final List<String> parts = List.of(
                "",
                " quantity=50%",
                world.settings().rules().hasPrograms() ? " quantity=99%" : " quantity=33%",
                " quantity=" + traded().quantity(lots()));
        console.send(CloseTrade.class, trade(holder()) + parts.get(random.nextInt(parts.size())) + oneIn(4, " force"));
    }

    /** Two thirds of these closes meet a book that fills all but a remainder of about the minimum order. */
    void closeLeg(int owner) {
        final long depthLots = inSteps(Math.abs(held(owner)) - random.nextLong(1 + minLots()));
        if (random.nextInt(3) > 0 && depthLots > 0) {
            world.market().holdDepth(shardId, depthLots);
        }
        console.send(CloseTrade.class, trade(owner) + oneIn(6, " quantity=1%"));
    }

    void assign() {
        final int receiver = random.nextInt(4) == 0 ? SyntheticOrder.NO_STRATEGY : Traders.any(world, random);
        console.send(
                AssignPosition.class,
                "shard=" + shardId + " from=" + name(holder()) + " to=" + name(receiver)
                        + oneIn(3, " quantity=" + traded().quantity(lots())));
    }

    void cancel() {
        anyOrder().ifPresent(order -> console.send(CancelOrder.class, "order=" + order.orderId()));
    }

    void amend() {
        anyOrder()
                .ifPresent(order -> console.send(
                        AmendOrder.class,
                        "order=" + order.orderId()
                                + (order.terms().type().isStop() && random.nextBoolean()
                                        ? " trigger=" + away(order.side().sign())
                                        : " quantity=" + traded().quantity(lots()))));
    }

    private Optional<SyntheticOrder> anyOrder() {
        final List<SyntheticOrder> open = Owner.openOrders(world.engine()).stream()
                .filter(order -> order.shard().shardId() == shardId)
                .toList();
        return open.isEmpty() ? Optional.empty() : Optional.of(open.get(random.nextInt(open.size())));
    }

    /** Usually for exactly the position. Another quantity gives a partial stop, a stop entry, a reversal or a stop for the wallet. */
    private void exit(int side, String prices) {
        final long other = lots();
        final long held = inSteps(-side * held(SyntheticOrder.NO_STRATEGY));
        place(side, random.nextInt(4) > 0 && held > 0 ? held : other, prices + oneIn(3, " reduceOnly") + trigger());
    }

    private void place(int side, long lots, String options) {
        console.send(
                PlaceOrder.class,
                "shard=" + shardId + " side=" + (side > 0 ? "BUY" : "SELL") + " quantity=" + traded().quantity(lots)
                        + options);
    }

    private int entrySide() {
        return random.nextBoolean() || traded().isSpot() ? 1 : -1;
    }

    private int exitSide() {
        final int any = random.nextInt(6) == 0 ? 1 : -entrySide();
        final long held = held(SyntheticOrder.NO_STRATEGY);
        return random.nextInt(8) == 0 || held == 0 ? any : -Long.signum(held);
    }

    /** Half of the entries rest near the quote, where they fill in parts. */
    private String entryPrice(int side) {
        final long rangeTicks = Math.max(1, bid() / 10_000);
        return oneIn(2, " price=" + traded().price(bid() + side * random.nextLong(-rangeTicks, rangeTicks)));
    }

    private String trigger() {
        return oneIn(3, random.nextInt(traded().isSpot() ? 30 : 3) == 0 ? " triggerBy=MARK" : " triggerBy=QUOTE");
    }

    /** Sometimes just above the venue's minimum value. */
    long lots() {
        final long usual = random.nextLong(50, 400);
        return inSteps(random.nextInt(8) == 0 ? minLots() : usual);
    }

    private long minLots() {
        return traded().minNotionalUnits() / traded().valueUnits(bid(), 1) + traded().stepLots();
    }

    private long inSteps(long lots) {
        return traded().inSteps(lots);
    }

    private TradedMarket traded() {
        return world.markets().get(shardId);
    }

    private String limitOf(int side, long stopTicks) {
        return traded().price(stopTicks + side * random.nextLong(Math.max(1, stopTicks / 2_000)));
    }

    private String away(int direction) {
        return traded().price(awayTicks(direction));
    }

    private long awayTicks(int direction) {
        return bid() + direction * bid() * random.nextLong(1_000, 10_000) / 1_000_000;
    }

    private long bid() {
        return world.market().bidTicks(shardId);
    }

    private String oneIn(int times, String option) {
        return random.nextInt(times) == 0 ? option : "";
    }

    private String trade(int owner) {
        return "shard=" + shardId + (owner == SyntheticOrder.NO_STRATEGY ? "" : " owner=" + owner);
    }

    private static String name(int owner) {
        return owner == SyntheticOrder.NO_STRATEGY ? OwnedPosition.UNASSIGNED : Integer.toString(owner);
    }

    private int holder() {
        final List<UserView.Position> open = positions();
        final int index = random.nextInt(open.size() + 1);
        return index == open.size()
                ? SyntheticOrder.NO_STRATEGY
                : open.get(index).owner();
    }

    private long held(int owner) {
        return positions().stream()
                .filter(each -> each.owner() == owner)
                .mapToLong(UserView.Position::lots)
                .sum();
    }

    private List<UserView.Position> positions() {
        return new ApiView(world.engine()).positions(shardId);
    }
}
