package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.DisplayNames;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.DirectoryQueryEncoder;
import io.lockstep.codecs.log.InstrumentQueryEncoder;
import io.lockstep.codecs.log.LedgerQueryEncoder;
import io.lockstep.codecs.log.MarginQueryEncoder;
import io.lockstep.codecs.log.ParametersQueryEncoder;
import io.lockstep.codecs.log.PortfolioQueryEncoder;
import io.lockstep.codecs.log.PositionsQueryEncoder;
import io.lockstep.codecs.log.RiskStatusQueryEncoder;
import io.lockstep.codecs.log.ShardStatusQueryEncoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.commands.input.CommandEncoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.protection.BlockedLeg;
import io.lockstep.statemachine.engine.protection.HedgedLegs;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.venue.MarginStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Queries the cluster through an operator's session. Parts of a response can be lost, so each query is repeated until its response is
 * complete. Failures are {@link UncheckedIOException}s.
 */
final class ClusterQueries implements CellQueries {
    static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The first behaviour level whose builds answer queries for limits and the ledger. */
    private static final int RISK_AND_LEDGER_LEVEL = 6;

    /** A strategy without parameters sends no response at all, which only repetition distinguishes from a lost one. */
    private static final int EMPTY_RESPONSES = 3;

    /** A gateway reports a deleted kill file only with its next lease renewal, and a close often follows a kill at once. */
    private static final long KILL_FILE_REPORT_NS = TimeUnit.SECONDS.toNanos(2);

    private final Desk desk;
    private final long timeoutNs;
    private @Nullable Directory directory;
    private List<DisplayNames.Market> markets = List.of();
    private @Nullable RiskStatus riskStatus;

    ClusterQueries(Desk desk, long timeoutNs) {
        this.desk = desk;
        this.timeoutNs = timeoutNs;
    }

    /** Those of the latest response, without a query. */
    List<DisplayNames.Market> markets() {
        return markets;
    }

    /** To be called after a command has defined something or raised the level. */
    void forgetDirectory() {
        directory = null;
    }

    /** To be called before each command, because other operators may have changed limits since the last one. */
    void forgetRiskStatus() {
        riskStatus = null;
    }

    /** Sends one query, after discarding earlier responses. */
    RejectReason send(LogInput query) {
        desk.told().forget();
        try {
            return desk.carryOut(query.encode(desk));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static UncheckedIOException failure(String message) {
        return new UncheckedIOException(new IOException(message));
    }

    private <T> T query(String subject, LogInput query, Function<DirectoryReader, @Nullable T> response) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        do {
            final RejectReason reason = send(query);
            if (reason != RejectReason.NONE) {
                throw failure("the query for " + subject + " was rejected: " + reason);
            }
            final T complete = response.apply(desk.told());
            if (complete != null) {
                return complete;
            }
        } while (System.nanoTime() < deadlineNs);
        throw failure("the query for " + subject + " timed out without a complete response. Try again");
    }

    private RejectReason queryDirectory() {
        final RejectReason reason = send(writer -> writer.begin(new DirectoryQueryEncoder()));
        directory = desk.told().directory();
        markets = directory == null ? markets : directory.markets();
        return reason;
    }

    @Override
    public boolean hasDirectory() {
        return directory != null || queryDirectory() != RejectReason.MALFORMED;
    }

    @Override
    public Directory directory() {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        while (directory == null) {
            final RejectReason reason = queryDirectory();
            if (directory == null && System.nanoTime() > deadlineNs) {
                throw failure(
                        reason == RejectReason.MALFORMED
                                ? "a member runs an older build that cannot answer queries: upgrade all members to this build first"
                                : "the query for the cell's shards and strategies timed out (last response: " + reason
                                        + "). Try again");
            } else if (directory == null) {
                awaitReports();
            }
        }
        return directory;
    }

    /** Members report the highest level that they support with each checkpoint. */
    void awaitReports() {
        send(CommandEncoder.checkpoint());
        LockSupport.parkNanos(RETRY_NS);
        directory = null;
    }

    @Override
    public Optional<Instrument> instrument(int id) {
        return findInstrument(id).map(found -> new Instrument(found.symbol(), VenueRegistry.isSpot(found.venue())));
    }

    /** Empty if no feed has defined it yet, or if the response was lost. */
    Optional<DirectoryReader.Instrument> findInstrument(int id) {
        if (desk.told().instrument(id) == null) {
            send(writer -> writer.begin(new InstrumentQueryEncoder()).instrumentId(id));
        }
        return Optional.ofNullable(desk.told().instrument(id));
    }

    @Override
    public List<Parameter> parameters(Directory.Strategy strategy) {
        final AtomicInteger empty = new AtomicInteger();
        return query(
                "the parameters of " + strategy.name(),
                writer -> writer.begin(new ParametersQueryEncoder()).strategyId(strategy.id()),
                told -> !told.hasAnyParameter() && empty.incrementAndGet() == EMPTY_RESPONSES
                        ? List.of()
                        : told.parameters());
    }

    /** Every portfolio strategy has the built-in parameter {@code capital}, under a name that no other strategy can mean. */
    boolean isPortfolio(Directory.Strategy strategy) {
        return directory().level() >= Behaviour.PORTFOLIOS.level()
                && parameters(strategy).stream().anyMatch(each -> each.name().equals("capital" + Unit.DECIMAL_SUFFIX));
    }

    /** @param minCount the number of legs that a complete response has at least */
    List<LegStatus> legs(int strategyId, int minCount) {
        return query(
                "the portfolio of strategy " + strategyId,
                writer -> writer.begin(new PortfolioQueryEncoder()).strategyId(strategyId),
                told -> told.legs().size() < minCount ? null : told.legs());
    }

    /** Empty while a member runs a build that cannot report them. */
    List<OwnedPosition> positions() {
        return hasDirectory() && directory().knownLevel() >= Behaviour.VISIBLE_PROTECTION.level()
                ? query(
                        "the open positions",
                        writer -> writer.begin(new PositionsQueryEncoder()),
                        DirectoryReader::positions)
                : List.of();
    }

    /** Empty while a member runs a build that cannot report them. */
    List<RiskStatus.Change> pendingChanges() {
        return directory().knownLevel() < RISK_AND_LEDGER_LEVEL
                ? List.of()
                : riskStatus().changes();
    }

    RiskStatus riskStatus() {
        if (directory().knownLevel() < RISK_AND_LEDGER_LEVEL) {
            throw failure(
                    "a member runs an older build that cannot report limits: upgrade all members to this build first");
        }
        if (riskStatus == null) {
            riskStatus = query(
                    "halts and limits",
                    writer -> writer.begin(new RiskStatusQueryEncoder()),
                    told -> told.risk().status());
        }
        return riskStatus;
    }

    @Override
    public Map<RiskLimit, Long> limits(Target target) {
        final Map<RiskLimit, Long> limits = new EnumMap<>(RiskLimit.class);
        riskStatus().scopes().stream()
                .filter(scope -> scope.kind().name().equals(target.scope().name()) && scope.id() == target.id())
                .forEach(scope ->
                        scope.limits().forEach((limit, value) -> limits.put(RiskLimit.valueOf(limit.name()), value)));
        return limits;
    }

    LedgerReader.Ledger ledger() {
        if (directory().level() < RISK_AND_LEDGER_LEVEL) {
            throw failure("this command needs behaviour level " + RISK_AND_LEDGER_LEVEL + ", but the cell is at level "
                    + directory().level() + ". Upgrade all members, then run: lockstep command upgrade");
        }
        return query(
                "the ledger",
                writer -> writer.begin(new LedgerQueryEncoder()),
                told -> told.ledger().ledger());
    }

    @Override
    public List<Wallet> wallets() {
        return ledger().balances().stream()
                .filter(each -> each.shardId() == Directory.NO_SHARD && each.isCompared())
                .map(each -> new Wallet(each.accountId(), each.asset(), each.difference(), each.toleranceUnits()))
                .toList();
    }

    @Override
    public Optional<ShardStatus> status(Directory.Shard shard) {
        return shardReport(shard).map(DirectoryReader.ShardReport::status);
    }

    @Override
    public Optional<String> reportingAsset() {
        return directory().shards().stream()
                .findFirst()
                .flatMap(this::shardReport)
                .map(DirectoryReader.ShardReport::reportingAsset)
                .filter(asset -> !asset.isEmpty());
    }

    private Optional<DirectoryReader.ShardReport> shardReport(Directory.Shard shard) {
        if (directory().level() < STATUS_LEVEL) {
            return Optional.empty();
        }
        return Optional.of(query(
                "the status of " + shard.name(),
                writer -> writer.begin(new ShardStatusQueryEncoder()).shardId(shard.id()),
                told -> told.shardReport(shard.id())));
    }

    /** The cluster has no such query, so the command line requires the order's shard. */
    @Override
    public Optional<OpenOrder> openOrder(long orderId) {
        return Optional.empty();
    }

    @Override
    public boolean hasStalePrices(Directory.Shard shard) {
        return positions().stream().anyMatch(each -> each.shardId() == shard.id() && each.hasStalePrices());
    }

    @Override
    public List<OwnedPosition> positions(Directory.Shard shard) {
        return positions().stream().filter(each -> each.shardId() == shard.id()).toList();
    }

    @Override
    public boolean hasKillFile(Directory.Shard shard) {
        final long deadlineNs = System.nanoTime() + KILL_FILE_REPORT_NS;
        while (positions().stream().anyMatch(each -> each.shardId() == shard.id() && each.hasKillFile())) {
            if (System.nanoTime() - deadlineNs > 0) {
                return true;
            }
            LockSupport.parkNanos(RETRY_NS);
        }
        return false;
    }

    boolean hasMargins() {
        return hasDirectory() && directory().level() >= Behaviour.VENUE_EVENTS.level();
    }

    /** Needs {@link #hasMargins}. */
    MarginStatus margin(Directory.Shard shard) {
        return query(
                "the margin of " + shard.name(),
                writer -> writer.begin(new MarginQueryEncoder()).shardId(shard.id()),
                told -> told.margin(shard.id()));
    }

    @Override
    public List<String> readersBelow(int level) {
        return desk.readersBelow(level);
    }

    @Override
    public List<BlockedLeg> blockedLegs() {
        return directory().level() < Behaviour.HEDGED_POSITIONS.level()
                        || positions().isEmpty()
                ? List.of()
                : desk.told().blockedLegs();
    }

    @Override
    public List<HedgedLegs> hedges() {
        return positions().isEmpty() ? List.of() : desk.told().hedges();
    }
}
