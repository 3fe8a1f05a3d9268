package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.bot.BotDesk;
import io.lockstep.statemachine.engine.budget.BudgetDesk;
import io.lockstep.statemachine.engine.calculation.CalculationDesk;
import io.lockstep.statemachine.engine.deployment.DeploymentDesk;
import io.lockstep.statemachine.engine.deployment.Deployments;
import io.lockstep.statemachine.engine.hedge.DayStartFills;
import io.lockstep.statemachine.engine.hedge.HedgeDesk;
import io.lockstep.statemachine.engine.hedge.UnresolvedHedges;
import io.lockstep.statemachine.engine.hook.HookDesk;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.ledger.Bookkeeper;
import io.lockstep.statemachine.engine.ledger.Corrections;
import io.lockstep.statemachine.engine.ledger.Ledger;
import io.lockstep.statemachine.engine.ledger.LedgerDesk;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.ledger.Reconciliation;
import io.lockstep.statemachine.engine.ledger.Tolerances;
import io.lockstep.statemachine.engine.market.Books;
import io.lockstep.statemachine.engine.order.BackstopOrders;
import io.lockstep.statemachine.engine.order.Backstops;
import io.lockstep.statemachine.engine.order.DeferredAttempts;
import io.lockstep.statemachine.engine.order.Executions;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicies;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.ProposalDesk;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.Triggers;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.Leases;
import io.lockstep.statemachine.engine.outbox.Outbox;
import io.lockstep.statemachine.engine.portfolio.Flattening;
import io.lockstep.statemachine.engine.portfolio.Rebalancer;
import io.lockstep.statemachine.engine.risk.ChangeDesk;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import io.lockstep.statemachine.engine.risk.Disks;
import io.lockstep.statemachine.engine.risk.LimitValidator;
import io.lockstep.statemachine.engine.risk.LossReview;
import io.lockstep.statemachine.engine.risk.MarginWatch;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.engine.risk.Portfolio;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.risk.RiskTrace;
import io.lockstep.statemachine.engine.risk.Supervision;
import io.lockstep.statemachine.engine.risk.Valuation;
import io.lockstep.statemachine.engine.risk.ValuationTerms;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.session.Sessions;
import io.lockstep.statemachine.engine.session.Sources;
import io.lockstep.statemachine.engine.strategy.CandleInputs;
import io.lockstep.statemachine.engine.strategy.Proposals;
import io.lockstep.statemachine.engine.strategy.Quarantine;
import io.lockstep.statemachine.engine.strategy.StrategyCalls;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;
import io.lockstep.statemachine.engine.venue.VenueDesk;

/**
 * The deterministic state machine: what it says is a function of its inputs and of nothing else.
 *
 * <p>An input goes the way of an order: books (what is the market), strategies (what do they propose), risk (may it go
 * out), order desk (open it), outbox (tell the gateway). The report comes back the same way: executions, ledger and
 * position, strategies, and so on. Who says what is handled in four families; this class puts the parts together.
 */
public final class Engine implements Inputs {
    private final Limits limits = new Limits();
    private final Levels levels = new Levels();
    private final ExitPolicies policies = new ExitPolicies(levels);
    private final PassLimit passes = new PassLimit();
    private final EngineClock clock = new EngineClock();
    private final Timers timers = new Timers(limits);
    private final Sessions sessions = new Sessions(limits);
    private final Sources sources = new Sources(limits);
    private final Assets assets = new Assets(limits);
    private final Ledger ledger = new Ledger(limits);
    private final Books books = new Books(limits, levels, assets);
    private final Slots<Account> accounts = new Slots<>();
    private final Slots<Shard> shards = new Slots<>();
    private final Valuation valuation = new Valuation(clock, books, shards, ledger, levels);
    private final RiskScopes scopes = new RiskScopes();
    private final Disks disks = new Disks(levels, scopes);
    private final SyntheticOrders orders = new SyntheticOrders(limits);
    private final Triggers triggers = new Triggers();
    private final Proposals proposals = new Proposals(limits, orders, levels);
    private final RecoveryState recoveryState = new RecoveryState();
    private final Deployments deployments = new Deployments();
    private final StrategyRuntime strategies;
    private final Outbox outbox;
    private final Leases leases;
    private final OrderDesk desk;
    private final RiskEngine risk;
    private final LossReview lossReview;
    private final Supervision supervision;
    private final ChangeDesk changes;
    private final ProposalDesk proposalDesk;
    private final Rebalancer rebalancer;
    private final Recovery recovery;
    private final Backstops backstops;
    private final MarketHandler market;
    private final GatewayHandler gateways;
    private final ConfigurationHandler configuration;
    private final CommandHandler commands;
    private final LedgerDesk ledgerDesk;
    private final BotDesk bots;
    private final BudgetDesk budgets;
    private final VenueDesk venues;
    private final Retirements retirements;
    private final HedgeDesk hedges;
    private final MarginWatch marginWatch;

    public Engine(Outputs out, StrategyFactory strategyFactory, ExitParts.Factory legacy, ExitParts.Factory today) {
        final DayStartFills dayStarts = new DayStartFills(scopes, valuation);
        strategies =
                new StrategyRuntime(limits, levels, clock, timers, orders, proposals, dayStarts, out, strategyFactory);
        outbox = new Outbox(clock, out, levels, policies, sessions);
        final Portfolio portfolio = new Portfolio(shards, strategies.registry(), valuation, valuation.sums());
        final Margins margins = new Margins(valuation, valuation.sums());
        risk = new RiskEngine(clock, scopes, portfolio, margins, levels, recoveryState, policies);
        desk = new OrderDesk(clock, limits, timers, orders, triggers, risk, scopes, outbox, out, strategies, levels);
        proposalDesk = new ProposalDesk(proposals, orders, strategies, desk, scopes, levels, out);
        rebalancer = new Rebalancer(limits, orders, strategies, proposalDesk, desk, risk, scopes, policies, passes);
        supervision = new Supervision(clock, timers, scopes, shards, desk, levels, out);
        final Bookkeeper bookkeeper = new Bookkeeper(ledger, levels, policies, out);
        final Tolerances tolerances = new Tolerances(levels, scopes, shards);
        final Corrections corrections = new Corrections(assets, ledger, shards, bookkeeper, tolerances, desk, out);
        final Reconciliation reconciliation =
                new Reconciliation(limits, assets, ledger, bookkeeper, levels, shards, tolerances, supervision, out);
        final BackstopOrders backstopOrders = new BackstopOrders(clock, orders, outbox, desk, supervision, out);

        final Executions executions = new Executions(
                limits, assets, orders, desk, bookkeeper, supervision, out, strategies, backstopOrders, levels);
        backstops = new Backstops(
                clock,
                timers,
                backstopOrders,
                new DeferredAttempts(clock, outbox, risk.exitRules(), executions),
                desk.backstopAgenda(),
                passes);
        leases = new Leases(clock, timers, accounts, shards, orders, outbox, scopes.budget(), levels, out, executions);
        final Flattening flattening = new Flattening(shards, portfolio, policies);
        final UnresolvedHedges unresolved = new UnresolvedHedges(strategies.hedges(), portfolio, valuation);
        lossReview = new LossReview(clock, timers, scopes, portfolio, unresolved, supervision, flattening, levels);
        final ValuationTerms terms = new ValuationTerms(books, shards, valuation);
        changes = new ChangeDesk(
                clock, timers, limits, levels, sessions, scopes, supervision, lossReview, corrections, terms, out);

        market = new MarketHandler(limits, clock, books, shards, outbox, orders, desk, strategies, levels, out);
        recovery = new Recovery(
                recoveryState, clock, accounts, scopes, orders, supervision, changes, hooks(), levels, out);
        gateways = new GatewayHandler(
                state(), leases, executions, reconciliation, supervision, recovery, risk.spotFunds());
        final LimitValidator validator = new LimitValidator(levels, shards, scopes, portfolio, valuation, margins);
        retirements = new Retirements(state(), leases, strategies);
        configuration =
                new ConfigurationHandler(state(), validator, leases, retirements, strategies, changes, policies);

        ledgerDesk = new LedgerDesk(state(), leases, reconciliation, tolerances, corrections, out, changes);
        bots = new BotDesk(strategies, sessions, levels, out);
        budgets = new BudgetDesk(state(), configuration, out);
        final var parts =
                new ExitParts(state(), strategies, desk, proposalDesk, risk, backstopOrders, bookkeeper, passes, out);
        policies.install(legacy.create(parts), today.create(parts));
        hedges = new HedgeDesk(parts, margins);
        marginWatch = new MarginWatch(shards, strategies.hedges(), margins, valuation.sums());
        commands = new CommandHandler(parts, proposals, flattening, lossReview, changes, hedges, policies);
        venues = new VenueDesk(parts, leases, supervision, corrections, changes, policies);
    }

    /** What a snapshot holds. */
    public EngineState state() {
        return new EngineState(
                limits,
                levels,
                clock,
                timers,
                sessions,
                sources,
                assets,
                ledger,
                books,
                accounts,
                shards,
                scopes,
                disks,
                orders,
                triggers,
                valuation,
                changes.state(),
                strategies.registry(),
                recoveryState,
                deployments);
    }

    @Override
    public void onTime(long timeNs) {
        levels.endRestore();
        if (timeNs < clock.nowNs() && levels.has(Behaviour.CLOCK_SLEW)) {
            clock.slew(timeNs);
        } else {
            clock.advance(timeNs);
        }
        outbox.cause(0);
        if (strategies.agenda().nextDueNs() <= clock.nowNs()) {
            runAgenda();
        }
        if (timers.nextDeadlineNs() <= clock.nowNs()) {
            runTimers();
        }
    }

    /** Overdue bars close in the order of time, so only a pass that makes no progress counts as a repeat. */
    private void runAgenda() {
        long reachedNs = Long.MIN_VALUE;
        int repeats = 0;
        while (strategies.agenda().nextDueNs() <= clock.nowNs()) {
            if (strategies.agenda().nextDueNs() > reachedNs) {
                reachedNs = strategies.agenda().nextDueNs();
            } else if (++repeats > PassLimit.MAX_TIMER_REPEATS) {
                timerLoops().haltPortfoliosDueBy(reachedNs);
                carryOutProposals();
                return;
            }
            strategies.onDue();
            carryOutProposals();
        }
    }

    private void runTimers() {
        final long firstNewId = timers.nextId();
        int repeats = 0;
        while (timers.nextDeadlineNs() <= clock.nowNs()) {
            if (timers.firstId() >= firstNewId && ++repeats > PassLimit.MAX_TIMER_REPEATS) {
                timerLoops().postponeFirst();
                continue;
            }
            final TimerKind kind = timers.firstKind();
            final long subject = timers.firstSubject();
            timers.cancel(timers.firstId());
            switch (kind) {
                case LEASE_EXPIRY -> leases.onExpiry((int) subject);
                case STRATEGY -> strategies.onTimer(subject);
                case ORDER_EXPIRY -> desk.onExpiryTimer(subject);
                case ORDER_SLICE -> desk.onSliceTimer(subject);
                case BACKSTOP_REVIEW -> backstops.onTimer(shards.get((int) subject));
                case CHANGE_EXPIRY -> changes.onExpiry(subject);
                case HEDGE_REVIEW -> hedges.onTimer(subject);
                case HALT_END -> supervision.onHaltEnd(subject);
                case RISK_REVIEW -> {
                    lossReview.onTimer();
                    budgets.reportExpiry();
                }
            }
            carryOutProposals();
        }
        if (repeats > PassLimit.MAX_TIMER_REPEATS) {
            carryOutProposals(); // outside the loop, because it can set more timers
        }
    }

    private TimerLoops timerLoops() {
        return new TimerLoops(state(), strategies, supervision);
    }

    /** When a timer or a bar is due next. */
    public long nextDueNs() {
        return Math.min(timers.nextDeadlineNs(), strategies.agenda().nextDueNs());
    }

    @Override
    public void onNewTerm(int leaderMemberId, int newestLevel, boolean isFirst) {
        if (isFirst) {
            levels.begin(newestLevel);
        }
        levels.heard(leaderMemberId, newestLevel);
        disks.review();
        leases.onNewTerm();
    }

    @Override
    public void onMember(int memberId, int newestLevel) {
        levels.heard(memberId, newestLevel);
        disks.review();
    }

    @Override
    public void onDisk(int memberId, DiskSpace space) {
        disks.heard(memberId, space);
    }

    @Override
    public void onLogLoss() {
        recovery.onLogLoss();
    }

    /** To be called before the entry is applied. */
    public void onQuarantine(Quarantine quarantine) {
        levels.endRestore();
        outbox.cause(outbox.inheritedCauseNs());
        strategies.calls().setQuarantine(quarantine);
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot slot = strategies.find(id);
            if (slot != null && !slot.isStopped() && quarantine.faults(id)) {
                strategies.fault(slot, StrategyCalls.quarantined());
            }
        }
        recovery.onQuarantine(levels.has(Behaviour.PROTECTED_POSITIONS));
        carryOutProposals();
    }

    @Override
    public void onSessionOpened(long sessionId, Role role, String person) {
        if (role != Role.BOT || levels.has(Behaviour.BOT_PRINCIPALS)) {
            sessions.open(sessionId, role, person);
        }
    }

    @Override
    public void onSessionClosed(long sessionId) {
        sessions.close(sessionId);
        for (int sourceId = 0; sourceId < sources.end(); sourceId++) {
            if (sources.release(sessionId, sourceId)) {
                market.markStale(sourceId);
            }
        }
        leases.onSessionClosed(sessionId);
        carryOutProposals();
    }

    @Override
    public RejectReason onSourceHello(long sessionId, int sourceId, long writerId) {
        return sources.hello(sessionId, sourceId, writerId);
    }

    @Override
    public RejectReason carryOutProposals() {
        marginWatch.afterInput();
        return isSettled() ? RejectReason.NONE : carryOutChanges();
    }

    /** True after most inputs, which then skip every pass. */
    private boolean isSettled() {
        return proposals.size() == 0
                && strategies.isIdle()
                && desk.backstopAgenda().isEmpty()
                && policies.current().attempts().isReconciled();
    }

    private RejectReason carryOutChanges() {
        final RejectReason reason = settle();
        if (passes.isExceeded()) {
            haltUnsettledShards();
        }
        passes.reset();
        return reason;
    }

    /** One more round carries out the halts, and sends the exits that are due. What it leaves waits for the shard's next change. */
    private void haltUnsettledShards() {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null && passes.isExceeded(shard)) {
                supervision.haltUnsettled(shard);
            }
        }
        passes.reset();
        settle();
    }

    /** Repeats until nothing changes. That ends, because each loop drops the work that exceeds its {@link PassLimit}. */
    private RejectReason settle() {
        final ExitPolicy.Attempts exits = policies.current().attempts();
        exits.reconcile(); // a due stop goes before the orders that strategies propose on the same price
        hedges.work();
        final RejectReason reason = proposalDesk.carryOutAll();
        for (int pass = 0; rebalancer.work(pass) || exits.reconcile() || hedges.work() || backstops.work(); pass++) {
            proposalDesk.carryOutAll();
        }
        return reason;
    }

    @Override
    public MarketInputs market() {
        return market;
    }

    @Override
    public GatewayInputs gateways() {
        return gateways;
    }

    @Override
    public ConfigurationInputs configuration() {
        return configuration;
    }

    @Override
    public LedgerDesk ledger() {
        return ledgerDesk;
    }

    @Override
    public CommandInputs commands() {
        return commands;
    }

    @Override
    public BotDesk bots() {
        return bots;
    }

    @Override
    public HookDesk hooks() {
        return new HookDesk(strategies, shards, scopes);
    }

    @Override
    public BudgetDesk budgets() {
        return budgets;
    }

    @Override
    public VenueDesk venues() {
        return venues;
    }

    @Override
    public Retirements retirements() {
        return retirements;
    }

    @Override
    public CalculationDesk calculations() {
        return new CalculationDesk(strategies);
    }

    @Override
    public DeploymentDesk deployments() {
        return new DeploymentDesk(state(), commands);
    }

    /** For snapshots, which restore its entries. */
    public Outbox outbox() {
        return outbox;
    }

    /** For previews of orders. */
    public ExitPolicies exits() {
        return policies;
    }

    /** For backtests, which have no log. */
    public CandleInputs candles() {
        return new CandleInputs(clock, desk, strategies, marginWatch);
    }

    /** From now on every risk check is shown: for replays that answer why, and why not. */
    public void attach(RiskTrace trace) {
        risk.attach(trace);
    }

    /** From now on it is shown why strategies trade, and why not. */
    public void attach(StrategyTrace trace) {
        strategies.attach(trace, risk);
    }

    /** Defines a shard, and tells nobody: for snapshots. */
    public RejectReason restoreShard(int shardId, int accountId, int instrumentId, PositionSide side) {
        return configuration.defineShard(shardId, accountId, instrumentId, side);
    }
}
