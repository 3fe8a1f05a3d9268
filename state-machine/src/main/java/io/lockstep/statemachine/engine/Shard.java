package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.ledger.ShardAccounts;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.MarginBrackets;
import io.lockstep.statemachine.engine.market.MarketOrigin;
import io.lockstep.statemachine.engine.order.ShardBackstops;
import io.lockstep.statemachine.engine.order.ShardOrders;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.portfolio.ShardOwners;
import io.lockstep.statemachine.engine.protection.LostStops;
import io.lockstep.statemachine.engine.risk.Exposure;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.RecentOrders;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.strategy.StrategyCalls;
import io.lockstep.statemachine.engine.sum.Dependents;
import io.lockstep.statemachine.engine.venue.LeverageRequest;

/** One account on one instrument: its position, its exposure and its risk state. */
public final class Shard {
    /** The id that stands for no shard. */
    public static final int NONE = 65_535;

    /** In place of a fee or an amount that a gateway has not reported. */
    public static final long NOT_REPORTED = -1;

    private static final int MAX_LEVERAGE = 1_000;

    private final int shardId;
    private final Account account;
    private final Book book;
    private final PositionSide side;
    private final ShardAccounts accounts;
    private final Dependents dependents = new Dependents();
    private final Exposure exposure = new Exposure(dependents);
    private final RecentOrders recentOrders = new RecentOrders();
    private final RiskScope scope;
    private MarginMode marginMode = MarginMode.CROSS;
    private int leverage;
    private final LeverageRequest leverageRequest = new LeverageRequest();
    private final MarginBrackets reportedBrackets = new MarginBrackets();
    private final SeenIds tradeIds = new SeenIds();
    private final ShardOwners owners;
    private final ShardOrders orders = new ShardOrders();
    private final StrategyCalls calls;
    private final LostStops lostStops = new LostStops();
    private long reportedFeePpm = NOT_REPORTED;
    private final ShardBackstops backstops = new ShardBackstops();
    private int inDoubt;
    private int reduceOnlyOrders;
    private boolean isRetired;
    private boolean isWithheld;

    public Shard(
            int shardId,
            Account account,
            Book book,
            PositionSide side,
            ShardAccounts accounts,
            RiskScope scope,
            Levels levels,
            StrategyCalls calls) {
        this.shardId = shardId;
        this.account = account;
        this.book = book;
        this.side = side;
        this.accounts = accounts;
        this.scope = scope;
        this.calls = calls;
        owners = new ShardOwners(this, levels);
    }

    public int shardId() {
        return shardId;
    }

    public Account account() {
        return account;
    }

    public Book book() {
        return book;
    }

    public Instrument instrument() {
        return book.instrument();
    }

    /** NET, or in hedge mode LONG or SHORT. */
    public PositionSide positionSide() {
        return side;
    }

    /** Its ledger accounts and wallet balances. */
    public ShardAccounts accounts() {
        return accounts;
    }

    /** Whether its account trades real money while its prices are not the exchange's. It then takes no new risk. */
    public boolean lacksLivePrices() {
        return account.environment() == VenueEnvironment.LIVE && book.origin() != MarketOrigin.EXCHANGE;
    }

    /** The net position of all owners. In a strategy jar, this call is redirected to {@link #ownPosition}. */
    public Position position() {
        return accounts.position();
    }

    /** The position of the strategy whose code is running. */
    public Position ownPosition() {
        return calls.running() == StrategyCalls.NONE
                ? position()
                : owners.get(calls.running()).view();
    }

    public ShardOrders orders() {
        return orders;
    }

    public ShardOwners owners() {
        return owners;
    }

    public ShardBackstops backstops() {
        return backstops;
    }

    public LostStops lostStops() {
        return lostStops;
    }

    public Dependents dependents() {
        return dependents;
    }

    public Exposure exposure() {
        return exposure;
    }

    /** Its risk limits, trading state and rate counters. */
    public RiskScope scope() {
        return scope;
    }

    public long limit(RiskLimit limit) {
        return scope.limits().of(limit);
    }

    public RecentOrders recentOrders() {
        return recentOrders;
    }

    public MarginMode marginMode() {
        return marginMode;
    }

    /** 0 until an operator or a gateway has reported it. */
    public int leverage() {
        return leverage;
    }

    public LeverageRequest leverageRequest() {
        return leverageRequest;
    }

    public void setMargin(MarginMode newMode, int newLeverage) {
        marginMode = newMode;
        leverage = newLeverage;
        dependents.invalidate();
    }

    boolean permitsLeverage(int wanted) {
        return wanted >= 1 && wanted <= MAX_LEVERAGE && !instrument().kind().isSpot();
    }

    /** Whether a gateway has reported the venue's margin terms. */
    public boolean isMarginReported() {
        return reportedBrackets.size() > 0;
    }

    /** The account's own brackets once a gateway has reported them, because they differ by account; until then the instrument's. */
    public MarginBrackets brackets() {
        return isMarginReported() ? reportedBrackets : book.brackets();
    }

    public void setReportedBrackets(MarginBrackets brackets) {
        reportedBrackets.copyFrom(brackets);
        dependents.invalidate();
    }

    /** The account's own taker fee once a gateway has reported it; until then the instrument's. */
    public long takerFeePpm() {
        return reportedFeePpm == NOT_REPORTED ? instrument().takerFeePpm() : reportedFeePpm;
    }

    public long reportedFeePpm() {
        return reportedFeePpm;
    }

    public void setReportedFeePpm(long feePpm) {
        reportedFeePpm = feePpm;
        dependents.invalidate();
    }

    public SeenIds tradeIds() {
        return tradeIds;
    }

    /** The number of its open reduce-only orders. */
    public int reduceOnlyOrders() {
        return reduceOnlyOrders;
    }

    public void countReduceOnly(int delta) {
        reduceOnlyOrders += delta;
    }

    /** A retired shard takes no orders, and keeps its ledger accounts. */
    public boolean isRetired() {
        return isRetired;
    }

    public void setRetired(boolean retired) {
        isRetired = retired;
        dependents.invalidate();
    }

    /** Whether gateways are not sent this shard. A retired shard is withheld from the next lease on, to save their requests. */
    public boolean isWithheld() {
        return isWithheld;
    }

    public void setWithheld(boolean withheld) {
        if (withheld != isWithheld) {
            account.countShards(withheld ? -1 : 1);
            isWithheld = withheld;
        }
    }

    /** Number of attempts in doubt. */
    public int inDoubt() {
        return inDoubt;
    }

    public void changeInDoubt(int delta) {
        inDoubt += delta;
        if (inDoubt < 0) {
            throw new IllegalStateException("more doubts resolved than raised on shard " + shardId);
        }
    }
}
