package io.lockstep.commands.cell;

import io.lockstep.codecs.TargetDigest;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.Tolerances;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.OrderFilters;
import io.lockstep.statemachine.engine.protection.BlockedLeg;
import io.lockstep.statemachine.engine.protection.BlockedLegs;
import io.lockstep.statemachine.engine.protection.HedgedLegs;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.Names;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the facts from an engine that follows the cell's log. Nothing is cached. */
public final class EngineQueries implements CellQueries {
    /** Gives access to an engine between two log entries. */
    @FunctionalInterface
    public interface EngineReader {
        <T extends @Nullable Object> T ask(Function<EngineHost, T> query);
    }

    private final EngineReader engine;
    private final IntFunction<List<String>> readers;

    public EngineQueries(EngineReader engine) {
        this(engine, _ -> List.of());
    }

    /** @param readers implements {@link #readersBelow} */
    public EngineQueries(EngineReader engine, IntFunction<List<String>> readers) {
        this.readers = readers;
        this.engine = engine;
    }

    private <T> T read(Function<EngineState, T> query) {
        return engine.ask(host -> query.apply(host.state()));
    }

    private static <T> Stream<T> all(Slots<T> slots) {
        return IntStream.range(0, slots.end())
                .filter(id -> slots.find(id) != null)
                .mapToObj(slots::get);
    }

    @Override
    public Directory directory() {
        return read(state -> new Directory(
                all(state.shards()).map(shard -> shard(shard, new Names(state))).toList(),
                IntStream.range(0, state.strategies().end())
                        .mapToObj(state.strategies()::find)
                        .filter(Objects::nonNull)
                        .map(EngineQueries::strategy)
                        .toList(),
                state.levels().current(),
                state.levels().knownToAll()));
    }

    private static Directory.Shard shard(Shard shard, Names names) {
        final var instrument = shard.instrument();
        final int accountId = shard.account().accountId();
        return new Directory.Shard(
                shard.shardId(),
                names.shard(shard.shardId()),
                TargetDigest.shard(
                        Venue.valueOf(instrument.venue().name()).value(),
                        instrument.symbol(),
                        accountId,
                        PositionSide.valueOf(shard.positionSide().name()).value()),
                accountId,
                instrument.instrumentId(),
                shard.positionSide(),
                Unit.amount(instrument.priceExponent(), instrument.quoteAsset()),
                Unit.amount(instrument.quantityExponent(), Names.quantityUnit(instrument)),
                instrument.baseAsset(),
                instrument.settleAsset());
    }

    private static Directory.Strategy strategy(StrategySlot slot) {
        final Shard other = slot.context().otherShard();
        return new Directory.Strategy(
                slot.strategyId(),
                slot.context().shard().shardId(),
                other == null ? Directory.NO_SHARD : other.shardId(),
                slot.state(),
                slot.kind(),
                slot.name());
    }

    @Override
    public Optional<Instrument> instrument(int id) {
        return read(state -> Optional.ofNullable(state.books().find(id))
                .map(Book::instrument)
                .map(found -> new Instrument(found.symbol(), found.kind().isSpot())));
    }

    @Override
    public List<Parameter> parameters(Directory.Strategy strategy) {
        return read(state -> all(Objects.requireNonNull(state.strategies().find(strategy.id()))
                        .context()
                        .parameters())
                .map(each -> new Parameter(each.name(), each.get(), each.standard(), each.min(), each.max()))
                .toList());
    }

    @Override
    public Map<RiskLimit, Long> limits(Target target) {
        return read(state -> {
            final Map<RiskLimit, Long> limits = new EnumMap<>(RiskLimit.class);
            final RiskScope scope = state.scopes().find(target.scope(), target.id());
            for (final RiskLimit limit : RiskLimit.values()) {
                if (scope != null && scope.limits().has(limit)) {
                    limits.put(limit, scope.limits().of(limit));
                }
            }
            return limits;
        });
    }

    @Override
    public List<Wallet> wallets() {
        return read(state -> {
            final Tolerances tolerances = new Tolerances(state.levels(), state.scopes(), state.shards());
            return IntStream.range(0, state.ledger().size())
                    .mapToObj(state.ledger()::get)
                    .filter(account -> account.kind() == LedgerKind.WALLET && account.isOpened())
                    .map(wallet -> new Wallet(
                            wallet.ownerId(),
                            new Names(state).asset(wallet.assetId()),
                            wallet.comparison().differenceUnits(),
                            tolerances.of(wallet)))
                    .toList();
        });
    }

    @Override
    public Optional<ShardStatus> status(Directory.Shard shard) {
        return read(state -> {
            final Shard found = state.shards().get(shard.id());
            final OrderFilters filters = found.instrument().filters();
            return Optional.of(new ShardStatus(
                            found.position().lots(),
                            found.instrument().quantityStepLots(),
                            found.instrument().maxQuantityLots(),
                            found.book().bidTicks(),
                            found.book().askTicks())
                    .withMarketRules(filters.marketStepLots(), filters.marketMaxLots()));
        });
    }

    @Override
    public Optional<String> reportingAsset() {
        return read(state -> Optional.of(state.valuation().reportingAssetId())
                .filter(id -> id != Assets.NONE)
                .map(new Names(state)::asset));
    }

    @Override
    public Optional<OpenOrder> openOrder(long orderId) {
        return read(state -> Optional.ofNullable(state.orders().findOpen(orderId))
                .map(order ->
                        new OpenOrder(order.shard().shardId(), order.terms().type())));
    }

    @Override
    public boolean hasStalePrices(Directory.Shard shard) {
        return read(state -> Protection.hasStalePrices(
                state.shards().get(shard.id()), state.clock().nowNs()));
    }

    @Override
    public boolean hasKillFile(Directory.Shard shard) {
        return read(state -> state.shards().get(shard.id()).account().hasKillFile(shard.id()));
    }

    @Override
    public List<OwnedPosition> positions(Directory.Shard shard) {
        return read(
                state -> List.of(new Protection(state).positions(state.shards().get(shard.id()))));
    }

    @Override
    public List<String> readersBelow(int level) {
        return readers.apply(level);
    }

    @Override
    public List<BlockedLeg> blockedLegs() {
        return read(state -> all(BlockedLegs.list(state)).toList());
    }

    @Override
    public List<HedgedLegs> hedges() {
        return read(state -> all(HedgedLegs.list(state.shards())).toList());
    }
}
