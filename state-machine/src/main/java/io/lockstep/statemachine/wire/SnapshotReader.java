package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.WireEnums.require;

import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.snapshot.AccountRowDecoder;
import io.lockstep.codecs.snapshot.AssetRowDecoder;
import io.lockstep.codecs.snapshot.AttemptOwnerRowDecoder;
import io.lockstep.codecs.snapshot.BackstopRowDecoder;
import io.lockstep.codecs.snapshot.BookingRowDecoder;
import io.lockstep.codecs.snapshot.BookmarkRowDecoder;
import io.lockstep.codecs.snapshot.BracketsRowDecoder;
import io.lockstep.codecs.snapshot.BudgetRowDecoder;
import io.lockstep.codecs.snapshot.ChangeRowDecoder;
import io.lockstep.codecs.snapshot.ClockRowDecoder;
import io.lockstep.codecs.snapshot.ComparisonRowDecoder;
import io.lockstep.codecs.snapshot.ConfirmedIdsRowDecoder;
import io.lockstep.codecs.snapshot.DayStartRowDecoder;
import io.lockstep.codecs.snapshot.DeploymentRowDecoder;
import io.lockstep.codecs.snapshot.DepthRowDecoder;
import io.lockstep.codecs.snapshot.DiskRowDecoder;
import io.lockstep.codecs.snapshot.EnvironmentRowDecoder;
import io.lockstep.codecs.snapshot.FeedsRowDecoder;
import io.lockstep.codecs.snapshot.FillFractionsRowDecoder;
import io.lockstep.codecs.snapshot.FinerStepRowDecoder;
import io.lockstep.codecs.snapshot.FormerPortfolioRowDecoder;
import io.lockstep.codecs.snapshot.FundingRowDecoder;
import io.lockstep.codecs.snapshot.HedgeRowDecoder;
import io.lockstep.codecs.snapshot.InstrumentRowDecoder;
import io.lockstep.codecs.snapshot.KillFileRowDecoder;
import io.lockstep.codecs.snapshot.LedgerChangeRowDecoder;
import io.lockstep.codecs.snapshot.LedgerRowDecoder;
import io.lockstep.codecs.snapshot.LimitRowDecoder;
import io.lockstep.codecs.snapshot.LostStopRowDecoder;
import io.lockstep.codecs.snapshot.MarketOriginRowDecoder;
import io.lockstep.codecs.snapshot.MemberRowDecoder;
import io.lockstep.codecs.snapshot.MessageHeaderDecoder;
import io.lockstep.codecs.snapshot.ObstructedShardRowDecoder;
import io.lockstep.codecs.snapshot.OrderFiltersRowDecoder;
import io.lockstep.codecs.snapshot.OrderIdsRowDecoder;
import io.lockstep.codecs.snapshot.OrderPurposeRowDecoder;
import io.lockstep.codecs.snapshot.OrderRetriesRowDecoder;
import io.lockstep.codecs.snapshot.OrderRowDecoder;
import io.lockstep.codecs.snapshot.OutboxCauseRowDecoder;
import io.lockstep.codecs.snapshot.OutboxRowDecoder;
import io.lockstep.codecs.snapshot.OwnerRowDecoder;
import io.lockstep.codecs.snapshot.OwnerTagsRowDecoder;
import io.lockstep.codecs.snapshot.PortfolioRowDecoder;
import io.lockstep.codecs.snapshot.PortfolioStateRowDecoder;
import io.lockstep.codecs.snapshot.PositionHistoryRowDecoder;
import io.lockstep.codecs.snapshot.RateRowDecoder;
import io.lockstep.codecs.snapshot.RecentOrderRowDecoder;
import io.lockstep.codecs.snapshot.RecoveryExitsRowDecoder;
import io.lockstep.codecs.snapshot.RecoveryRowDecoder;
import io.lockstep.codecs.snapshot.RefusalsRowDecoder;
import io.lockstep.codecs.snapshot.RetiredShardRowDecoder;
import io.lockstep.codecs.snapshot.ScopeRowDecoder;
import io.lockstep.codecs.snapshot.SendJournalRowDecoder;
import io.lockstep.codecs.snapshot.SendObstacleRowDecoder;
import io.lockstep.codecs.snapshot.SessionRowDecoder;
import io.lockstep.codecs.snapshot.ShardBracketsRowDecoder;
import io.lockstep.codecs.snapshot.ShardRowDecoder;
import io.lockstep.codecs.snapshot.ShardVenueRowDecoder;
import io.lockstep.codecs.snapshot.SnapshotBeginDecoder;
import io.lockstep.codecs.snapshot.SnapshotEndDecoder;
import io.lockstep.codecs.snapshot.SourceRowDecoder;
import io.lockstep.codecs.snapshot.SpotFundsRowDecoder;
import io.lockstep.codecs.snapshot.StateCauseRowDecoder;
import io.lockstep.codecs.snapshot.StrategyRowDecoder;
import io.lockstep.codecs.snapshot.TimedTradeIdsRowDecoder;
import io.lockstep.codecs.snapshot.TimerRowDecoder;
import io.lockstep.codecs.snapshot.TradeIdsRowDecoder;
import io.lockstep.codecs.snapshot.TransactionIdsRowDecoder;
import io.lockstep.codecs.snapshot.UnownedPositionRowDecoder;
import io.lockstep.codecs.snapshot.WithheldOutboxRowDecoder;
import io.lockstep.codecs.snapshot.WritersRowDecoder;
import io.lockstep.statemachine.engine.Engine;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.time.TimerKind;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.jspecify.annotations.Nullable;

/**
 * Loads a snapshot into an engine that has seen nothing yet. Whatever is not as {@link SnapshotWriter} writes it throws
 * {@link CorruptSnapshotException}; what was loaded up to then must not be used.
 */
public final class SnapshotReader {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private final EngineHost host;
    private final Engine engine;
    private final EngineState state;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final StateHash checksum = new StateHash();
    private final OrderRowDecoder orderRow = new OrderRowDecoder();
    private final OutboxRowDecoder outboxRow = new OutboxRowDecoder();
    private long rowCount;
    private int version;
    private boolean complete;
    private boolean heartbeatRunning;
    private final MarketTables.Reader market;
    private final ScopeTables.Reader scopes;
    private final SessionRowReader sessions;
    private final StrategyTables.Reader strategies;

    private @Nullable Account account;
    private @Nullable Shard shard;

    public SnapshotReader(EngineHost host) {
        this.host = host;
        engine = host.engine();
        state = host.state();
        market = new MarketTables.Reader(engine, state);
        scopes = new ScopeTables.Reader(state);
        sessions = new SessionRowReader(state);
        strategies = new StrategyTables.Reader(engine, state);
    }

    /** Whether the end was read and all that stands before it is as it was written. */
    public boolean isComplete() {
        return complete;
    }

    /** Whether the cluster timer that moves time on was scheduled. */
    public boolean heartbeatRunning() {
        return heartbeatRunning;
    }

    /** A piece, as the writer's sink took it. */
    public void read(DirectBuffer buffer, int offset, int length) {
        int at = offset;
        try {
            while (at < offset + length) {
                at += readRow(buffer, at, offset + length - at);
            }
        } catch (CorruptSnapshotException e) {
            throw e;
        } catch (RuntimeException e) {
            // the checksum comes last: until then a row may say anything, and what was loaded is not used
            throw corrupt("a row cannot be read: " + e);
        }
    }

    private int readRow(DirectBuffer buffer, int at, int available) {
        if (complete) {
            throw corrupt("something behind the end");
        }
        header.wrap(buffer, at);
        if (available < HEADER || header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            throw corrupt("not a row of a snapshot");
        }
        if (header.version() > MessageHeaderDecoder.SCHEMA_VERSION) {
            throw corrupt("written by a newer version: " + header.version());
        }
        final int templateId = header.templateId();
        if ((rowCount == 0) != (templateId == SnapshotBeginDecoder.TEMPLATE_ID)) {
            throw corrupt("it does not begin with its beginning");
        }
        if (rowCount > 0 && header.version() != version) {
            throw corrupt("rows of versions " + version + " and " + header.version());
        }
        version = header.version();
        if (templateId == SnapshotEndDecoder.TEMPLATE_ID) {
            if (available != HEADER + header.blockLength()) {
                throw corrupt("the end marker has the wrong length");
            }
            return end(wrap(new SnapshotEndDecoder(), buffer, at));
        }
        final int length = HEADER + restoreRow(templateId, buffer, at);
        if (length > available) {
            throw corrupt("a row is cut off");
        }
        checksum.add(buffer, at, length);
        rowCount++;
        return length;
    }

    private <D extends MessageDecoderFlyweight> D wrap(D decoder, DirectBuffer buffer, int at) {
        decoder.wrap(buffer, at + HEADER, header.blockLength(), header.version());
        return decoder;
    }

    private int restoreRow(int templateId, DirectBuffer buffer, int at) {
        return switch (templateId) {
            case SnapshotBeginDecoder.TEMPLATE_ID -> begin(wrap(new SnapshotBeginDecoder(), buffer, at));
            case MemberRowDecoder.TEMPLATE_ID -> member(wrap(new MemberRowDecoder(), buffer, at));
            case DiskRowDecoder.TEMPLATE_ID -> disk(wrap(new DiskRowDecoder(), buffer, at));
            case LimitRowDecoder.TEMPLATE_ID -> limit(wrap(new LimitRowDecoder(), buffer, at));
            case SessionRowDecoder.TEMPLATE_ID -> sessions.session(wrap(new SessionRowDecoder(), buffer, at));
            case SourceRowDecoder.TEMPLATE_ID -> sessions.source(wrap(new SourceRowDecoder(), buffer, at));
            case RefusalsRowDecoder.TEMPLATE_ID -> sessions.refusals(wrap(new RefusalsRowDecoder(), buffer, at));
            case WritersRowDecoder.TEMPLATE_ID -> sessions.writers(wrap(new WritersRowDecoder(), buffer, at));
            case InstrumentRowDecoder.TEMPLATE_ID -> market.instrument(wrap(new InstrumentRowDecoder(), buffer, at));
            case FeedsRowDecoder.TEMPLATE_ID -> market.feeds(wrap(new FeedsRowDecoder(), buffer, at));
            case DepthRowDecoder.TEMPLATE_ID -> market.depth(wrap(new DepthRowDecoder(), buffer, at));
            case AccountRowDecoder.TEMPLATE_ID -> account(wrap(new AccountRowDecoder(), buffer, at));
            case MarketOriginRowDecoder.TEMPLATE_ID -> market.origin(wrap(new MarketOriginRowDecoder(), buffer, at));
            case ObstructedShardRowDecoder.TEMPLATE_ID -> obstructed(wrap(new ObstructedShardRowDecoder(), buffer, at));
            case SendObstacleRowDecoder.TEMPLATE_ID -> sendObstacle(wrap(new SendObstacleRowDecoder(), buffer, at));
            case WithheldOutboxRowDecoder.TEMPLATE_ID -> withheld(wrap(new WithheldOutboxRowDecoder(), buffer, at));
            case EnvironmentRowDecoder.TEMPLATE_ID -> environment(wrap(new EnvironmentRowDecoder(), buffer, at));
            case ShardRowDecoder.TEMPLATE_ID -> shard(wrap(new ShardRowDecoder(), buffer, at));
            case RecentOrderRowDecoder.TEMPLATE_ID -> recentOrder(wrap(new RecentOrderRowDecoder(), buffer, at));
            case ClockRowDecoder.TEMPLATE_ID -> clock(wrap(new ClockRowDecoder(), buffer, at));
            case FinerStepRowDecoder.TEMPLATE_ID -> market.finerStep(wrap(new FinerStepRowDecoder(), buffer, at));
            case OrderFiltersRowDecoder.TEMPLATE_ID -> market.filters(wrap(new OrderFiltersRowDecoder(), buffer, at));
            case BracketsRowDecoder.TEMPLATE_ID -> market.brackets(wrap(new BracketsRowDecoder(), buffer, at));
            case DayStartRowDecoder.TEMPLATE_ID -> scopes.dayStart(wrap(new DayStartRowDecoder(), buffer, at));
            case StateCauseRowDecoder.TEMPLATE_ID -> scopes.cause(wrap(new StateCauseRowDecoder(), buffer, at));
            case ShardBracketsRowDecoder.TEMPLATE_ID ->
                ShardBracketsTable.read(wrap(new ShardBracketsRowDecoder(), buffer, at), latest(shard));
            case OrderIdsRowDecoder.TEMPLATE_ID ->
                RecoveryTables.read(wrap(new OrderIdsRowDecoder(), buffer, at), state);
            case SendJournalRowDecoder.TEMPLATE_ID ->
                RecoveryTables.read(wrap(new SendJournalRowDecoder(), buffer, at), state);
            case UnownedPositionRowDecoder.TEMPLATE_ID ->
                RecoveryTables.read(wrap(new UnownedPositionRowDecoder(), buffer, at), state);
            case KillFileRowDecoder.TEMPLATE_ID ->
                RecoveryTables.read(wrap(new KillFileRowDecoder(), buffer, at), state);
            case ConfirmedIdsRowDecoder.TEMPLATE_ID ->
                RecoveryTables.read(wrap(new ConfirmedIdsRowDecoder(), buffer, at), state);
            case RecoveryRowDecoder.TEMPLATE_ID ->
                RecoveryTables.read(wrap(new RecoveryRowDecoder(), buffer, at), state);
            case RateRowDecoder.TEMPLATE_ID -> scopes.rate(wrap(new RateRowDecoder(), buffer, at));
            case ChangeRowDecoder.TEMPLATE_ID -> scopes.change(wrap(new ChangeRowDecoder(), buffer, at));
            case TradeIdsRowDecoder.TEMPLATE_ID -> tradeIds(wrap(new TradeIdsRowDecoder(), buffer, at));
            case TimedTradeIdsRowDecoder.TEMPLATE_ID ->
                TimedTradeIdsTable.read(wrap(new TimedTradeIdsRowDecoder(), buffer, at), latest(shard));
            case TransactionIdsRowDecoder.TEMPLATE_ID ->
                transactionIds(wrap(new TransactionIdsRowDecoder(), buffer, at));
            case AssetRowDecoder.TEMPLATE_ID -> LedgerTables.readAsset(wrap(new AssetRowDecoder(), buffer, at), state);
            case LedgerRowDecoder.TEMPLATE_ID ->
                LedgerTables.readAccount(wrap(new LedgerRowDecoder(), buffer, at), state);
            case ComparisonRowDecoder.TEMPLATE_ID ->
                ReconciliationTables.readComparison(wrap(new ComparisonRowDecoder(), buffer, at), state);
            case BookingRowDecoder.TEMPLATE_ID ->
                ReconciliationTables.readBooking(wrap(new BookingRowDecoder(), buffer, at), state);
            case LedgerChangeRowDecoder.TEMPLATE_ID ->
                ReconciliationTables.readChange(wrap(new LedgerChangeRowDecoder(), buffer, at), state);
            default -> restoreTradingRow(templateId, buffer, at);
        };
    }

    private int restoreTradingRow(int templateId, DirectBuffer buffer, int at) {
        return switch (templateId) {
            case ScopeRowDecoder.TEMPLATE_ID -> scopes.scope(wrap(new ScopeRowDecoder(), buffer, at));
            case StrategyRowDecoder.TEMPLATE_ID -> strategies.row(wrap(new StrategyRowDecoder(), buffer, at));
            case PortfolioRowDecoder.TEMPLATE_ID ->
                PortfolioTables.read(wrap(new PortfolioRowDecoder(), buffer, at), engine);
            case PortfolioStateRowDecoder.TEMPLATE_ID ->
                PortfolioTables.read(wrap(new PortfolioStateRowDecoder(), buffer, at), state);
            case DeploymentRowDecoder.TEMPLATE_ID ->
                DeploymentTables.read(wrap(new DeploymentRowDecoder(), buffer, at), state.deployments());
            case BudgetRowDecoder.TEMPLATE_ID ->
                BudgetTable.read(
                        wrap(new BudgetRowDecoder(), buffer, at), state.scopes().budget());
            case SpotFundsRowDecoder.TEMPLATE_ID ->
                SpotFundsTable.read(wrap(new SpotFundsRowDecoder(), buffer, at), state.shards());
            case RecoveryExitsRowDecoder.TEMPLATE_ID ->
                RecoveryTables.read(wrap(new RecoveryExitsRowDecoder(), buffer, at), state);
            case BackstopRowDecoder.TEMPLATE_ID ->
                OrderTables.readBackstops(wrap(new BackstopRowDecoder(), buffer, at), state);
            case LostStopRowDecoder.TEMPLATE_ID ->
                LostStopTable.read(wrap(new LostStopRowDecoder(), buffer, at), state.shards());
            case HedgeRowDecoder.TEMPLATE_ID -> HedgeTable.read(wrap(new HedgeRowDecoder(), buffer, at), state);
            case FundingRowDecoder.TEMPLATE_ID ->
                FundingTable.read(wrap(new FundingRowDecoder(), buffer, at), state.shards());
            case PositionHistoryRowDecoder.TEMPLATE_ID ->
                FundingTable.read(wrap(new PositionHistoryRowDecoder(), buffer, at), state.shards());
            case OwnerRowDecoder.TEMPLATE_ID -> OwnerTables.read(wrap(new OwnerRowDecoder(), buffer, at), state);
            case FormerPortfolioRowDecoder.TEMPLATE_ID ->
                OwnerTables.read(wrap(new FormerPortfolioRowDecoder(), buffer, at), state);
            case OwnerTagsRowDecoder.TEMPLATE_ID ->
                OwnerTables.read(wrap(new OwnerTagsRowDecoder(), buffer, at), state);
            case AttemptOwnerRowDecoder.TEMPLATE_ID ->
                OwnerTables.read(wrap(new AttemptOwnerRowDecoder(), buffer, at), state);
            case FillFractionsRowDecoder.TEMPLATE_ID ->
                OrderTables.readFractions(wrap(new FillFractionsRowDecoder(), buffer, at), state);
            case OrderRetriesRowDecoder.TEMPLATE_ID ->
                OrderTables.readRetries(wrap(new OrderRetriesRowDecoder(), buffer, at), state);
            case OrderPurposeRowDecoder.TEMPLATE_ID ->
                OwnerTables.read(wrap(new OrderPurposeRowDecoder(), buffer, at), state);
            case BookmarkRowDecoder.TEMPLATE_ID -> VenueTables.read(wrap(new BookmarkRowDecoder(), buffer, at), state);
            case ShardVenueRowDecoder.TEMPLATE_ID ->
                VenueTables.read(wrap(new ShardVenueRowDecoder(), buffer, at), state);
            case RetiredShardRowDecoder.TEMPLATE_ID ->
                RetirementMessages.read(wrap(new RetiredShardRowDecoder(), buffer, at), engine);
            case TimerRowDecoder.TEMPLATE_ID -> timer(wrap(new TimerRowDecoder(), buffer, at));
            case OrderRowDecoder.TEMPLATE_ID -> OrderTables.readOrder(wrap(orderRow, buffer, at), state);
            case OutboxCauseRowDecoder.TEMPLATE_ID ->
                OrderTables.readCause(wrap(new OutboxCauseRowDecoder(), buffer, at), engine.outbox());
            case OutboxRowDecoder.TEMPLATE_ID ->
                OrderTables.readOutbox(wrap(outboxRow, buffer, at), state, engine.outbox());
            default -> throw corrupt("unknown row " + templateId);
        };
    }

    private int begin(SnapshotBeginDecoder row) {
        state.clock().advance(row.timeNs());
        state.orders().restoreNextOrderId(row.nextOrderId());
        state.timers().restoreNextId(row.nextTimerId());
        state.changes().restoreNextChangeId(row.nextChangeId());
        state.valuation().setReportingAssetId(row.reportingAssetId());
        state.levels().restore(row.level());
        heartbeatRunning = row.heartbeatRunning() != 0;
        host.restore(row.position(), row.inputCount(), row.checkpointIndex(), row.chain());
        host.restoreCellIdentity(
                row.actingVersion() < SnapshotBeginDecoder.cellIdentitySinceVersion()
                        ? CellIdentity.NONE
                        : row.cellIdentity());
        return row.encodedLength();
    }

    private int member(MemberRowDecoder row) {
        state.levels().restoreMember(row.memberId(), row.newestLevel());
        return row.encodedLength();
    }

    private int disk(DiskRowDecoder row) {
        state.disks().heard(row.memberId(), DiskSpace.of(row.space()));
        return row.encodedLength();
    }

    private int limit(LimitRowDecoder row) {
        final Limit[] limits = Limit.values();
        if (row.limitId() >= limits.length) {
            throw corrupt("unknown limit " + row.limitId());
        }
        must(state.limits().set(limits[row.limitId()], row.value()));
        return row.encodedLength();
    }

    private int account(AccountRowDecoder row) {
        final Account restored = new Account(row.accountId());
        state.accounts().put(row.accountId(), restored);
        state.scopes().define(Scope.ACCOUNT, row.accountId());
        restored.restoreLease(
                row.epoch(), row.holderSessionId(), row.holderGatewayId(), row.expiresNs(), row.expiryTimerId());
        restored.restoreSequences(row.lastSequence(), row.acknowledgedSequence());
        account = restored;
        return row.encodedLength();
    }

    private int withheld(WithheldOutboxRowDecoder row) {
        latest(account).setWithheld(row.firstSequence(), row.contestedSinceNs());
        return row.encodedLength();
    }

    private int obstructed(ObstructedShardRowDecoder row) {
        latest(account).obstructedShards().addInt(row.shardId());
        return row.encodedLength();
    }

    private int sendObstacle(SendObstacleRowDecoder row) {
        latest(account).setNotSentCode(row.notSentCode());
        return row.encodedLength();
    }

    private int environment(EnvironmentRowDecoder row) {
        latest(account).restoreEnvironment(require(VenueEnvironment.values(), row.environmentRaw()));
        return row.encodedLength();
    }

    private int shard(ShardRowDecoder row) {
        must(engine.restoreShard(
                row.shardId(),
                row.accountId(),
                row.instrumentId(),
                require(PositionSide.values(), row.positionSideRaw())));
        final Shard current = latest(state.shards().find(row.shardId()));
        current.setMargin(require(MarginMode.values(), row.marginModeRaw()), row.leverage());
        current.tradeIds().restoreForgotten(row.lastTradeId());
        shard = current;
        return row.encodedLength();
    }

    private int recentOrder(RecentOrderRowDecoder row) {
        latest(shard).recentOrders().add(row.fingerprint(), row.timeNs());
        return row.encodedLength();
    }

    private int tradeIds(TradeIdsRowDecoder row) {
        final Shard current = latest(shard);
        final TradeIdsRowDecoder.TradesDecoder trades = row.trades();
        while (trades.hasNext()) {
            current.tradeIds().add(trades.next().tradeId(), state.limits().of(Limit.TRADE_IDS));
        }
        return row.encodedLength();
    }

    private int transactionIds(TransactionIdsRowDecoder row) {
        final Account current = latest(account);
        final TransactionIdsRowDecoder.TransactionsDecoder transactions = row.transactions();
        while (transactions.hasNext()) {
            current.transactionIds()
                    .add(transactions.next().transactionId(), state.limits().of(Limit.TRADE_IDS));
        }
        return row.encodedLength();
    }

    private int timer(TimerRowDecoder row) {
        state.timers()
                .restore(row.timerId(), row.deadlineNs(), require(TimerKind.values(), row.kindRaw()), row.subject());
        return row.encodedLength();
    }

    private int end(SnapshotEndDecoder row) {
        if (row.rowCount() != rowCount) {
            throw corrupt("has " + rowCount + " rows of " + row.rowCount());
        }
        if (row.checksum() != checksum.value()) {
            throw corrupt("the checksum does not match");
        }
        complete = true;
        return HEADER + row.encodedLength();
    }

    static <T> T latest(@Nullable T thing) {
        if (thing == null) {
            throw corrupt("a row refers to something that no earlier row defines");
        }
        return thing;
    }

    static void must(RejectReason reason) {
        if (reason != RejectReason.NONE) {
            throw corrupt("a row is not possible: " + reason.meaning());
        }
    }

    private static CorruptSnapshotException corrupt(String what) {
        return new CorruptSnapshotException("corrupt snapshot: " + what);
    }

    private int clock(ClockRowDecoder row) {
        state.clock().restoreAhead(row.aheadNs());
        return row.encodedLength();
    }
}
