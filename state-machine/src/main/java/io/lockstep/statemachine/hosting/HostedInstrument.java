package io.lockstep.statemachine.hosting;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.OpenTrade;
import io.lockstep.statemachine.engine.portfolio.PortfolioHedges;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.portfolio.TradeRequest;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.venue.LeverageRequest;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Calculation;
import io.lockstep.strategyapi.Hedge;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Timeframe;
import io.lockstep.strategyapi.Trade;
import io.lockstep.strategyapi.Variable;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Implements the API's {@link Instrument} on a leg of the engine's portfolio. */
final class HostedInstrument implements Instrument {
    private static final double MAX_WEIGHT = 100;
    private static final double MIN_TRAIL = 1e-6;
    private static final double MAX_TRAIL = 0.5;
    private static final double PPB = 1e9;

    private final HostedPortfolio portfolio;
    private final StrategyContext context;
    private final PortfolioLeg leg;
    private final Shard shard;
    private final Scale scale;
    private final String nameWithMarket;
    private final String name;
    private final Trade history;
    private final Hedge hedge;
    private final Hedge skippedHedge;

    HostedInstrument(HostedPortfolio portfolio, StrategyContext context, PortfolioLeg leg) {
        this.portfolio = portfolio;
        this.context = context;
        this.leg = leg;
        shard = leg.shard();
        hedge = new HostedHedge(portfolio, this, false);
        skippedHedge = new HostedHedge(portfolio, this, true);
        history = new HostedTrade(leg.trade().history());
        scale = new Scale(shard.instrument().priceExponent(), shard.instrument().unitsPerLot());
        nameWithMarket = VenueRegistry.instrumentName(
                Venue.valueOf(shard.instrument().venue().name()), symbol());
        name = nameWithMarket + "#" + shard.account().accountId();
    }

    boolean matches(String text) {
        return text.equals(symbol()) || text.equals(nameWithMarket) || text.equals(name);
    }

    String name() {
        return name;
    }

    int index() {
        return leg.index();
    }

    PortfolioLeg leg() {
        return leg;
    }

    Scale scale() {
        return scale;
    }

    @Override
    public String symbol() {
        return shard.instrument().symbol();
    }

    @Override
    public String toString() {
        return symbol();
    }

    @Override
    public boolean canShort() {
        return !shard.instrument().kind().isSpot();
    }

    @Override
    public Bars bars(Timeframe timeframe) {
        return ((HostedTimeframe) timeframe).of(this);
    }

    @Override
    public Variable variable(String variableName, double initial) {
        return portfolio.declareVariable("the variable " + variableName + " of " + name, initial);
    }

    @Override
    public Calculation calculation(String functionName) {
        return portfolio.declareCalculation(functionName, this);
    }

    @Override
    public boolean isWarm() {
        portfolio.requireCallback("isWarm");
        return leg.isWarm();
    }

    @Override
    public int rank() {
        portfolio.requireCallback("rank");
        return portfolio.engine().rules().pairs().rank(leg);
    }

    @Override
    public double price() {
        return knownPrice("price", leg.priceTicks());
    }

    @Override
    public double bid() {
        return knownPrice("bid", shard.book().bidTicks());
    }

    @Override
    public double ask() {
        return knownPrice("ask", shard.book().askTicks());
    }

    private double knownPrice(String method, long ticks) {
        portfolio.requireCallback(method);
        return ticks == 0 ? Double.NaN : scale.price(ticks);
    }

    @Override
    public double fundingRate() {
        portfolio.requireCallback("fundingRate");
        return shard.book().fundingRatePpb() / PPB;
    }

    @Override
    public Duration fundingInterval() {
        portfolio.requireCallback("fundingInterval");
        return Duration.ofNanos(shard.instrument().fundingPeriodNs());
    }

    @Override
    public @Nullable Instant nextFundingTime() {
        portfolio.requireCallback("nextFundingTime");
        return TradeValues.time(shard.book().nextFundingNs());
    }

    @Override
    public double position() {
        portfolio.requireCallback("position");
        return scale.quantity(leg.lots());
    }

    @Override
    public boolean isFlat() {
        portfolio.requireCallback("isFlat");
        return leg.side() == 0;
    }

    @Override
    public double entryPrice() {
        portfolio.requireCallback("entryPrice");
        return leg.lots() == 0
                ? Double.NaN
                : (double) leg.position().costUnits() / leg.position().units();
    }

    @Override
    public double weight() {
        portfolio.requireCallback("weight");
        return leg.lots() == 0 ? 0 : Scale.money(leg.position().valueUnits(leg.priceTicks())) / portfolio.equity();
    }

    @Override
    public double pnl() {
        portfolio.requireCallback("pnl");
        return Scale.money(leg.pnlUnits());
    }

    @Override
    public void targetPosition(double quantity) {
        final double max = scale.maxQuantity();
        require("targetPosition", "quantity", quantity, canShort() ? -max : 0, max);
        leg.requestTarget(Target.Kind.LOTS, scale.lots(quantity));
    }

    @Override
    public void targetWeight(double weight) {
        require("targetWeight", "weight", weight, canShort() ? -MAX_WEIGHT : 0, MAX_WEIGHT);
        leg.requestTarget(Target.Kind.WEIGHT, Math.round(weight * PPB));
    }

    @Override
    public Hedge targetHedged(Instrument second, double quantity) {
        final double max = scale.maxQuantity();
        require("targetHedged", "quantity", quantity, canShort() ? -max : 0, second.canShort() ? max : 0);
        final PortfolioLeg other = ((HostedInstrument) second).leg;
        if (!context.host().portfolioHedges().requestTarget(leg, other, scale.lots(quantity))) {
            portfolio.explanations().note(shard.shardId(), "hedged target not traded: " + PortfolioHedges.LEG_IN_USE);
        }
        return PortfolioHedges.find(leg, other) == null ? skippedHedge : hedge;
    }

    @Override
    public Hedge hedgeFills(Instrument second) {
        portfolio.requireCallback("hedgeFills");
        context.host().portfolioHedges().requestFillHedging(leg, ((HostedInstrument) second).leg);
        return hedge;
    }

    @Override
    public Hedge hedge() {
        return hedge;
    }

    @Override
    public void close() {
        portfolio.requireCallback("close");
        leg.requestTarget(Target.Kind.LOTS, 0);
    }

    @Override
    public void close(double fraction) {
        require("close", "fraction", fraction, 0, 1);
        TradeRequest.PARTIAL_EXIT.apply(leg, Math.round(fraction * Money.PPM), 0);
    }

    @Override
    public void resize(double quantity) {
        final double max = scale.maxQuantity();
        require("resize", "quantity", quantity, canShort() ? -max : 0, max);
        TradeRequest.RESIZE.apply(leg, scale.lots(quantity), 0);
    }

    @Override
    public void atLimit(double price, Duration timeout, boolean thenMarket) {
        (thenMarket ? TradeRequest.LIMIT_OR_MARKET : TradeRequest.LIMIT_OR_CANCEL)
                .apply(leg, limitTicks("atLimit", price), Math.max(1, TradeValues.nanos("atLimit", timeout)));
    }

    @Override
    public void reprice(double price) {
        TradeRequest.REPRICE.apply(leg, limitTicks("reprice", price), 0);
    }

    private long limitTicks(String method, double price) {
        require(method, "price", price, scale.price(1), scale.maxPrice());
        return scale.nearestTicks(price);
    }

    @Override
    public double limitPrice() {
        return knownPrice("limitPrice", leg.target().limit().ticks());
    }

    @Override
    public Trade trade() {
        portfolio.requireCallback("trade");
        portfolio.engine().rules().requireAdjustable();
        return history;
    }

    @Override
    public @Nullable Instant entryTime() {
        return TradeValues.time(trade("entryTime").entryNs());
    }

    @Override
    public @Nullable Instant exitTime() {
        return TradeValues.time(trade("exitTime").exitNs());
    }

    @Override
    public String tag() {
        return TradeValues.tag(trade("tag"));
    }

    private OpenTrade trade(String method) {
        portfolio.requireCallback(method);
        portfolio.engine().rules().requireAvailable();
        return leg.trade();
    }

    @Override
    public void tag(String text) {
        portfolio.requireCallback("tag");
        TradeValues.setTag(leg, text);
        log("tag " + text);
    }

    @Override
    public void pauseEntries(Duration duration) {
        portfolio.requireCallback("pauseEntries");
        TradeRequest.PAUSE_ENTRIES.apply(leg, TradeValues.nanos("pauseEntries", duration), 0);
    }

    @Override
    public void leverage(int leverage, boolean isolated) {
        require("leverage", "leverage", leverage, 1, LeverageRequest.MAX_LEVERAGE);
        TradeRequest.LEVERAGE.apply(leg, leverage, isolated ? 1 : 0);
    }

    @Override
    public void stopLoss(double price) {
        setExit("stopLoss", ExitKind.STOP_LOSS, price);
    }

    @Override
    public void takeProfit(double price) {
        setExit("takeProfit", ExitKind.TAKE_PROFIT, price);
    }

    private void setExit(String method, ExitKind kind, double price) {
        require(method, "price", price, 0, scale.maxPrice());
        leg.requestExit(kind, price == 0 ? 0 : Math.max(1, scale.nearestTicks(price)));
    }

    @Override
    public void trailingStop(double distance) {
        require("trailingStop", "distance", distance, distance == 0 ? 0 : MIN_TRAIL, MAX_TRAIL);
        leg.requestExit(ExitKind.TRAILING_STOP, Math.round(distance * Money.PPM));
    }

    @Override
    public void trailingStop(double distance, double activationPrice) {
        require("trailingStop", "activation price", activationPrice, 0, scale.maxPrice());
        trailingStop(distance);
        TradeRequest.TRAILING_ACTIVATION.apply(leg, scale.nearestTicks(activationPrice), 0);
    }

    @Override
    public double stopPrice() {
        return knownPrice("stopPrice", leg.exits().level(ExitKind.STOP_LOSS));
    }

    @Override
    public long buyLimit(double quantity, double price) {
        return limit("buyLimit", Side.BUY, quantity, price);
    }

    @Override
    public long sellLimit(double quantity, double price) {
        return limit("sellLimit", Side.SELL, quantity, price);
    }

    private long limit(String method, Side side, double quantity, double price) {
        require(method, "quantity", quantity, 0, scale.maxQuantity());
        require(method, "price", price, 0, scale.maxPrice());
        if (!leg.isWarm()) {
            return SyntheticOrder.NONE;
        }
        final long stepLots = shard.instrument().quantityStepLots();
        return context.submit(shard, side, scale.lots(quantity) / stepLots * stepLots)
                .limit(side == Side.BUY ? scale.ticksBelow(price) : scale.ticksAbove(price))
                .orderId();
    }

    @Override
    public void cancel(long orderId) {
        portfolio.requireCallback("cancel");
        final SyntheticOrder order = context.openOrder(orderId);
        if (order != null && order.terms().type() == OrderType.LIMIT && order.leavesLots() > 0) {
            context.cancel(order);
        }
    }

    @Override
    public void cancelOrders() {
        portfolio.requireCallback("cancelOrders");
        leg.requestCancelAll();
    }

    @Override
    public int openOrders() {
        portfolio.requireCallback("openOrders");
        return leg.openOrders();
    }

    void require(String method, String argument, double value, double min, double max) {
        portfolio.requireCallback(method);
        if (value >= min && value <= max) {
            return;
        }
        final String remedy = Double.isNaN(value)
                ? ". An indicator is NaN until it has enough bars, and equity until the balances are known"
                : (value < 0 ? !canShort() : max == 0) && method.startsWith("target")
                        ? ". Spot cannot be sold short: check canShort()"
                        : "";
        throw new IllegalArgumentException(method + "() on " + symbol() + ": the " + argument + " must be from "
                + Relation.text(min) + " to " + Relation.text(max) + ", but is " + Relation.text(value) + remedy);
    }

    @Override
    public void because(String label, double value) {
        portfolio.explanations().compare(shard.shardId(), label, value, Relation.NONE, 0);
    }

    @Override
    public boolean above(String label, double value, double threshold) {
        return portfolio.explanations().compare(shard.shardId(), label, value, Relation.ABOVE, threshold);
    }

    @Override
    public boolean below(String label, double value, double threshold) {
        return portfolio.explanations().compare(shard.shardId(), label, value, Relation.BELOW, threshold);
    }

    @Override
    public void log(String message) {
        portfolio.explanations().log(shard.shardId(), message);
    }
}
