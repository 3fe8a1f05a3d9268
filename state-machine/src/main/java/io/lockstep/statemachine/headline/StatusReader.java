package io.lockstep.statemachine.headline;

import io.lockstep.codecs.venue.QuantityUnit;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.IdleShards;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.protection.Backstop;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OwnedPositions;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies the engine's state into a {@link TradingStatus}, on the engine's thread. The metrics use the same rules. */
public final class StatusReader {
    private final EngineState state;
    private final Names names;

    public StatusReader(EngineState state) {
        this.state = state;
        names = new Names(state);
    }

    TradingStatus read() {
        final var scopes = state.scopes().all();
        return new TradingStatus(
                Headline.environment(state),
                present(state.accounts().end(), state.accounts()::find)
                        .map(Account::accountId)
                        .toList(),
                books().map(book -> new TradingStatus.Market(
                                names.instrument(book.instrument().instrumentId()),
                                book.feedState() == FeedState.SYNCED))
                        .toList(),
                present(scopes.end(), scopes::find)
                        .flatMap(scope -> restriction(scope).stream())
                        .toList(),
                Obstacles.of(state),
                RejectedEntries.of(state),
                warnings(),
                Stream.of(new Protection(state).positions()).map(this::position).toList(),
                NetPosition.of(state),
                HedgeFigures.of(state),
                names.forDisplay().byIdentifier());
    }

    /** Without the instruments that have only retired shards, which no feed serves any more. */
    public Stream<Book> books() {
        final BitSet retired = new BitSet();
        final BitSet traded = new BitSet();
        shards().forEach(shard -> (IdleShards.isDormant(shard) ? retired : traded)
                .set(shard.instrument().instrumentId()));
        retired.andNot(traded);
        return present(state.books().end(), state.books()::find)
                .filter(book -> !retired.get(book.instrument().instrumentId()));
    }

    /** A scope can be reduce-only although its own state is ACTIVE. */
    public Optional<TradingStatus.Restriction> restriction(RiskScope scope) {
        final boolean isActive = scope.state() == TradingState.ACTIVE;
        return Optional.ofNullable(isActive ? imposedCause(scope) : Objects.toString(scope.cause(), "UNKNOWN"))
                .map(cause -> new TradingStatus.Restriction(
                        names.scope(scope.kind().name(), scope.id()),
                        isActive ? TradingState.REDUCING : scope.state(),
                        cause));
    }

    private @Nullable String imposedCause(RiskScope scope) {
        return switch (scope.kind()) {
            case TOTAL -> state.scopes().atMost() == TradingState.ACTIVE ? null : "LOW_DISK_SPACE";
            case SHARD -> state.shards().get(scope.id()).lacksLivePrices() ? "PRICES_NOT_LIVE" : null;
            case ACCOUNT, STRATEGY -> null;
        };
    }

    private List<String> warnings() {
        final List<String> warnings = new ArrayList<>();
        if (state.clock().aheadNs() > 0) {
            warnings.add(ClockLead.TITLE + ". " + ClockLead.advice(state.clock().aheadNs()));
        }
        final ShardWarning.Finder finder = new ShardWarning.Finder(state);
        shards().forEach(shard -> finder.of(shard).forEach(each -> warnings.add(text(each, shard))));
        return warnings;
    }

    private String text(ShardWarning warning, Shard shard) {
        return warning.title(names.shard(shard.shardId())) + ". "
                + switch (warning) {
                    case NEAR_LIQUIDATION -> MarginNeed.of(state, shard).text() + " ";
                    case DIFFERENT_ASSETS -> ShardWarning.legPrices(state, shard);
                    default -> "";
                }
                + warning.advice();
    }

    private TradingStatus.Position position(OwnedPosition position) {
        final Instrument instrument = state.shards().get(position.shardId()).instrument();
        final QuantityUnit unit = QuantityUnit.ofLabel(Names.quantityUnit(instrument));
        final BigDecimal quantity = BigDecimal.valueOf(position.lots(), -instrument.quantityExponent());
        final Backstop backstop = position.backstop();
        return new TradingStatus.Position(
                names.shard(position.shardId()),
                OwnedPositions.owner(names, position),
                plain(quantity),
                price(position.stopTicks(), instrument),
                position.state(),
                backstop.state(),
                price(backstop.ticks(), instrument),
                backstop.state() == BackstopState.NONE
                        ? null
                        : plain(BigDecimal.valueOf(backstop.lots(), -instrument.quantityExponent())),
                unit.label(),
                plain(unit.coins(quantity)),
                unit.coin());
    }

    private static @Nullable String price(long ticks, Instrument instrument) {
        return ticks == 0 ? null : plain(BigDecimal.valueOf(ticks, -instrument.priceExponent()));
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    private Stream<Shard> shards() {
        return present(state.shards().end(), state.shards()::find);
    }

    private static <T> Stream<T> present(int end, IntFunction<@Nullable T> find) {
        return IntStream.range(0, end).mapToObj(find).filter(Objects::nonNull);
    }
}
