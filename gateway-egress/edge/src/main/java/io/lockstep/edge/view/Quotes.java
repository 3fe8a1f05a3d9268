package io.lockstep.edge.view;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.venue.InstrumentSpec;
import io.lockstep.codecs.venue.QuantityUnit;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.InstrumentRules;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.OrderBook;
import io.lockstep.edge.model.Quote;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.IdleShards;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.DepthSide;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.wire.Names;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads instruments, quotes and order books from the engine's state. */
public final class Quotes {
    private static final int LEVELS = 15;
    private static final int PPM_EXPONENT = -6;
    private static final int PPB_EXPONENT = -9;

    private Quotes() {}

    static List<InstrumentRules> instruments(EngineState state) {
        final Names names = new Names(state);
        return IntStream.range(0, state.books().end())
                .mapToObj(state.books()::find)
                .filter(Objects::nonNull)
                .map(book -> rules(book.instrument(), names))
                .toList();
    }

    private static InstrumentRules rules(Instrument i, Names names) {
        final InstrumentSpec spec = Names.spec(i);
        return new InstrumentRules(
                i.instrumentId(),
                names.instrument(i.instrumentId()),
                i.venue(),
                i.kind(),
                i.symbol(),
                i.baseAsset(),
                i.quoteAsset(),
                i.settleAsset(),
                i.status(),
                Decimal.price(i, i.priceStepTicks()),
                Decimal.quantity(i, i.quantityStepLots()),
                Decimal.quantity(i, i.minQuantityLots()),
                Decimal.quantity(i, i.maxQuantityLots()),
                Decimal.money(i.minNotionalUnits()),
                new Decimal(Decimals.text(i.makerFeePpm(), PPM_EXPONENT)),
                new Decimal(Decimals.text(i.takerFeePpm(), PPM_EXPONENT)),
                i.makerFeePpm() != 0 || i.takerFeePpm() != 0,
                spec.exchange(),
                spec.coin(),
                spec.isInverse() ? null : Decimal.of(spec.coinsPerContract()),
                TimeUnit.NANOSECONDS.toMillis(spec.fundingIntervalNs()));
    }

    /** The quotes of the instruments that a shard trades, by instrument ID. */
    static List<Quote> quotes(EngineState state) {
        final Map<Integer, Book> books = new TreeMap<>();
        for (final Shard shard : Section.all(state.shards())) {
            if (!IdleShards.isDormant(shard)) {
                books.put(shard.instrument().instrumentId(), shard.book());
            }
        }
        return books.values().stream().map(book -> quote(state, book)).toList();
    }

    private static Quote quote(EngineState state, Book book) {
        final Instrument i = book.instrument();
        final boolean isQuoted = book.bidTicks() > 0;
        final boolean hasMark = book.markTicks() > 0;
        final QuantityUnit unit = Names.spec(i).quantityUnit();
        return new Quote(
                i.instrumentId(),
                new Names(state).instrument(i.instrumentId()),
                i.quoteAsset(),
                book.feedState(),
                Math.max(0, (state.clock().nowNs() - book.updatedNs()) / 1_000_000),
                isQuoted ? Decimal.price(i, book.bidTicks()) : null,
                isQuoted ? Decimal.quantity(i, book.bidLots()) : null,
                isQuoted ? Decimal.price(i, book.askTicks()) : null,
                isQuoted ? Decimal.quantity(i, book.askLots()) : null,
                Decimal.optionalPrice(i, book.lastTradeTicks()),
                hasMark ? Decimal.price(i, book.markTicks()) : null,
                hasMark ? new Decimal(Decimals.text(book.fundingRatePpb(), PPB_EXPONENT)) : null,
                hasMark ? Json.time(book.nextFundingNs()) : null,
                unit.isCoins() ? null : unit.coin(),
                unit.isCoins() ? null : Decimal.of(unit.coins(BigDecimal.ONE)));
    }

    /** Null if the instrument is not defined. */
    public static @Nullable OrderBook book(EngineState state, int instrumentId) {
        final Book book = state.books().find(instrumentId);
        if (book == null) {
            return null;
        }
        // A feed that logs no depth still logs the best quote.
        final boolean hasOnlyQuote =
                book.feedState() == FeedState.SYNCED && !book.isDepthKnown() && book.bidTicks() > 0;
        return new OrderBook(
                quote(state, book),
                book.isDepthKnown(),
                hasOnlyQuote ? List.of(level(book, book.bidTicks(), book.bidLots())) : levels(book, book.bids()),
                hasOnlyQuote ? List.of(level(book, book.askTicks(), book.askLots())) : levels(book, book.asks()));
    }

    private static List<OrderBook.Level> levels(Book book, DepthSide side) {
        return IntStream.range(0, Math.min(LEVELS, side.size()))
                .mapToObj(level -> level(book, side.priceTicks(level), side.quantityLots(level)))
                .toList();
    }

    private static OrderBook.Level level(Book book, long ticks, long lots) {
        return new OrderBook.Level(Decimal.price(book.instrument(), ticks), Decimal.quantity(book.instrument(), lots));
    }
}
