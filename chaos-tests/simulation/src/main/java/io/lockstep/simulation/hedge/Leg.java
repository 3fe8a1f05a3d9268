package io.lockstep.simulation.hedge;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.SettledMarket;
import io.lockstep.gatewayingress.feed.Units;
import io.lockstep.simulation.month.GatewayPair;
import io.lockstep.simulation.month.MonthLog;
import io.lockstep.simulation.month.StrictExchange;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.faults.FaultPlan;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One leg's exchange, gateways and current events. Its account, instrument and shard have the same id. Units are 10^-8 of the coin. */
final class Leg {
    /** A lot of the log. */
    static final long LOT_UNITS = StrictExchange.COIN / 1_000;

    private static final long SPREAD_TICKS = 6;

    final int id;
    final HedgePlan.LegRules rules;
    final FaultPlan faults;
    final StrictExchange exchange;
    final GatewayPair gateways;
    final Set<HedgeEvent> events = EnumSet.noneOf(HedgeEvent.class);

    private final VirtualTime time;
    private final MonthLog log;
    private final FeedInstrument definition;
    private long sequence;
    private int tradesRead;
    private long makerUnits;
    private boolean hasOutsideTrade;
    /** Whether it has traded during the current disconnection. Two such fills can cancel out. */
    private boolean mayLackFills;

    /** A trade in the venue's ledger. Its units are signed, and net of a fee in the coin and of the operator's part. */
    record Trade(int ownerId, long units, long cashUnits, long acceptedNs, boolean isMaker) {}

    Leg(int id, HedgePlan.LegRules rules, long seed, VirtualTime time, MonthLog log, Path directory) {
        this.id = id;
        this.rules = rules;
        this.time = time;
        this.log = log;
        faults = new FaultPlan(seed, Map.of());
        exchange = new StrictExchange(
                time, List.of(rules.listed(id)), new Fees(1_000, 1_000, 200, 500, rules.isFeeInBase()), 0, faults);
        definition = exchange.definition(0);
        gateways = new GatewayPair(id, time, log, exchange, directory);
    }

    void define(SettledMarket feed) {
        feed.settle(id, new Units(-2, (rules.multiple() == 1 ? -3 : -6) - rules.contractExponent()));
        feed.define(definition);
    }

    /** @param tradedUnits a public trade through the best price; negative for a sale */
    void publish(MarketData feed, long bidTicks, long tradedUnits) {
        sequence++;
        publishTo(exchange.venue.marketData(), bidTicks, tradedUnits);
        if (!has(HedgeEvent.FEED_DOWN)) {
            publishTo(feed, bidTicks, tradedUnits);
        }
    }

    private void publishTo(MarketData to, long coinTicks, long tradedUnits) {
        final long nowNs = time.nowNs();
        final int scale = rules.multiple();
        final long bid = coinTicks * scale;
        final long ask = bid + SPREAD_TICKS * scale;
        final long deepLots = (100 + sequence % 2) * StrictExchange.COIN / scale;
        final long bestLots = has(HedgeEvent.THIN_BOOK) ? (1 + sequence % 3) * rules.stepUnits() / scale : deepLots;
        to.feedState(id, FeedState.SYNCED);
        to.bestQuote(nowNs, id, sequence, bid, bestLots, ask, bestLots);
        to.depthBegin(nowNs, id, sequence, true);
        to.depthLevel(Side.BUY, bid, bestLots);
        to.depthLevel(Side.BUY, bid - 50L * scale, deepLots);
        to.depthLevel(Side.SELL, ask, bestLots);
        to.depthLevel(Side.SELL, ask + 50L * scale, deepLots);
        to.depthEnd();
        final long lots = Math.abs(toStep(tradedUnits)) / scale;
        if (lots > 0) {
            to.trade(
                    nowNs,
                    id,
                    tradedUnits > 0 ? Side.BUY : Side.SELL,
                    sequence,
                    tradedUnits > 0 ? ask + scale : bid - scale,
                    lots);
        }
        if (!rules.isSpot()) {
            to.mark(nowNs, id, bid, bid, id * 3_000_000L, VirtualTime.START_NS + FeedTerms.EIGHT_HOURS_NS);
        }
    }

    void tick() {
        if (!has(HedgeEvent.OUTAGE)) {
            gateways.sendRequests();
        }
        exchange.poll();
        gateways.poll(!has(HedgeEvent.OUTAGE) && !has(HedgeEvent.LOST_RESPONSES));
    }

    boolean has(HedgeEvent event) {
        return events.contains(event);
    }

    boolean has(HedgeEvent.Effect effect) {
        return !events.isEmpty() && events.stream().anyMatch(each -> each.effect == effect);
    }

    long toStep(long units) {
        return units / rules.stepUnits() * rules.stepUnits();
    }

    BigDecimal amount(long units) {
        return BigDecimal.valueOf(units / rules.multiple(), 8);
    }

    /** As an operator types it: in contracts, where the exchange counts those. */
    String quantity(long units) {
        return amount(units)
                .scaleByPowerOfTen(-rules.contractExponent())
                .stripTrailingZeros()
                .toPlainString();
    }

    /** The smallest order, with 3% for a changing price. */
    long minUnits(long ticks) {
        return toStep(rules.minUsdt() * 103 * StrictExchange.COIN / ticks) + rules.stepUnits();
    }

    // The venue's ledger

    private Holding holding() {
        return exchange.account().holding(exchange.listing(0));
    }

    /** The next trade that is not the market maker's; null if all have been read. */
    @Nullable
    Trade nextTrade() {
        mayLackFills = mayLackFills && !isConnected();
        while (tradesRead < holding().trades().size()) {
            final PaperTrade trade = holding().trades().get(tradesRead++);
            final PaperOrder order = orderOf(trade);
            final ClientOrderId name = nameOf(order);
            final int ownerId = name == null ? ClientOrderId.NO_OWNER : name.ownerId();
            mayLackFills |= ownerId != HedgeOwners.MAKER && !isConnected();
            hasOutsideTrade |= name == null && !order.isForced();
            final long units = unitsOf(trade);
            log.note("VENUE " + id + " fills " + BigDecimal.valueOf(units, 8) + " of " + order.clientOrderId());
            if (ownerId != HedgeOwners.MAKER) {
                return new Trade(
                        ownerId,
                        ownerId == HedgeOwners.OWNER ? units : beyondOperator(units),
                        -trade.side().sign() * trade.quoteUnits() - cashFee(trade),
                        order.acceptedNs(),
                        trade.isMaker());
            }
            makerUnits += units;
        }
        return null;
    }

    private PaperOrder orderOf(PaperTrade trade) {
        return Objects.requireNonNull(exchange.venue.orders().find(trade.orderId()));
    }

    private static @Nullable ClientOrderId nameOf(PaperOrder order) {
        return ClientOrderId.find(order.clientOrderId().replace('X', '-'));
    }

    private static long cashFee(PaperTrade trade) {
        return trade.feeAsset().equals("USDT") ? trade.feeUnits() : 0;
    }

    private long unitsOf(PaperTrade trade) {
        return (trade.side().sign() * trade.quantityLots() - trade.feeUnits() + cashFee(trade)) * rules.multiple();
    }

    /** One price can fill the owner and then the market maker. The venue's position already has both. */
    private long unreadMakerUnits() {
        long units = 0;
        for (int i = tradesRead; i < holding().trades().size(); i++) {
            final PaperTrade trade = holding().trades().get(i);
            final ClientOrderId name = nameOf(orderOf(trade));
            units += name != null && name.ownerId() == HedgeOwners.MAKER ? unitsOf(trade) : 0;
        }
        return units;
    }

    /** By rule 2 of {@code stops.md}, the operator's and the exchange's trades reduce the operator's position first. */
    private long beyondOperator(long units) {
        return units + Math.clamp(operatorUnits(), Math.min(0, -units), Math.max(0, -units));
    }

    /** A trade in the app can also open a position, which goes to the suspense account. */
    private long operatorUnits() {
        final long suspenseUnits = hasOutsideTrade ? shard().owners().suspenseUnits() : 0;
        return (shard().owners().operator().position().units() + suspenseUnits) * rules.multiple();
    }

    /** The venue's position, without the market maker's fills and what the operator has taken over. */
    long units() {
        return exchange.heldUnits(0) * rules.multiple() - operatorUnits() - makerUnits - unreadMakerUnits();
    }

    /** A derivative's minimum order is waived only for a reduction of the account's net position. */
    boolean hasMinimumClose() {
        return rules.isSpot() || Long.signum(units()) * exchange.heldUnits(0) * rules.multiple() < Math.abs(units());
    }

    long unrealisedUnits(long ticks) {
        return holding().unrealisedUnits(ticks * rules.multiple());
    }

    boolean isNearLiquidation(long ticks, long ppm) {
        return (rules.leverage() > 0 || (!rules.isSpot() && has(HedgeEvent.WITHDRAWAL)))
                && !holding().isFlat()
                && Math.abs(exchange.venue
                                                .margins()
                                                .liquidationTicks(
                                                        exchange.account(),
                                                        holding().held().getFirst())
                                        / rules.multiple()
                                - ticks)
                        < ticks * ppm / 1_000_000;
    }

    // What lockstep status shows

    /** Whether the owner has a stop or a close here, which trades this leg alone. */
    boolean hasExit() {
        SyntheticOrder order = shard().orders().first();
        while (order != null
                && !(order.ownerId() == HedgeOwners.OWNER
                        && order.role().isExit()
                        && order.hedgeRole() == HedgeRole.NONE)) {
            order = order.nextInShard();
        }
        return order != null;
    }

    Shard shard() {
        return log.state().shards().get(id);
    }

    /** Whether the cell has the venue's position, apart from the market maker's part. */
    boolean isBooked() {
        return !mayLackFills
                && Math.abs(shard().owners().units(HedgeOwners.OWNER) * rules.multiple() - units()) < LOT_UNITS / 100;
    }

    /** Whether the cell reports that it may lack fills of this account. */
    boolean hasOutageAlert() {
        return !shard().account().isLeased()
                || shard().account().isRefused()
                || shard().inDoubt() > 0
                || log.state().scopes().total().isRecovering();
    }

    /** Whether orders get their responses. */
    boolean isConnected() {
        return !has(HedgeEvent.Effect.DISCONNECTS) && log.hasLeader() && gateways.isTrading() && !hasOutageAlert();
    }

    /** Whether a hedge can trade. By rule 4, the market maker, order rates, {@code lockstep halt} and loss limits do not count. */
    boolean canHedge() {
        for (RiskScope scope : log.state().scopes().of(shard(), HedgeOwners.OWNER)) {
            if (scope.state() == TradingState.HALTED
                    && scope.cause() != StateCause.DAILY_LOSS
                    && scope.cause() != StateCause.DRAWDOWN) {
                return false;
            }
        }
        return isConnected() && !has(HedgeEvent.Effect.BLOCKS);
    }
}
