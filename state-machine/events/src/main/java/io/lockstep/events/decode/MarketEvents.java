package io.lockstep.events.decode;

import io.lockstep.codecs.log.BestQuoteDecoder;
import io.lockstep.codecs.log.DepthUpdateDecoder;
import io.lockstep.codecs.log.TradeDecoder;
import io.lockstep.events.EventKind;
import io.lockstep.events.MarketTrade;
import io.lockstep.events.Quote;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Books;
import io.lockstep.statemachine.engine.market.Instrument;
import org.jspecify.annotations.Nullable;

/** Derives quotes, public trades and bars by comparing a book before and after a feed's input. */
final class MarketEvents {
    private final Directory directory;
    private final EventOutput out;
    private final CurrentInput input;
    private final BarBuilder bars;
    private final BestQuoteDecoder quote = new BestQuoteDecoder();
    private final DepthUpdateDecoder depth = new DepthUpdateDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private @Nullable Book quoted;
    private @Nullable Book traded;
    private long bidTicks;
    private long bidLots;
    private long askTicks;
    private long askLots;
    private long lastTradeId;

    MarketEvents(Directory directory, EventOutput out, CurrentInput input) {
        this.directory = directory;
        this.out = out;
        this.input = input;
        bars = new BarBuilder(directory, out);
    }

    /** To be called before the engine applies the input. */
    void onInput() {
        final Books books = directory.state().books();
        if (input.is(TradeDecoder.TEMPLATE_ID, TradeDecoder.BLOCK_LENGTH)) {
            if (out.wants(EventKind.MARKET_TRADE) || out.isSelected(EventKind.BAR)) {
                traded = books.find(input.decode(trade).instrumentId());
                lastTradeId = traded == null ? 0 : traded.feeds().tradeId();
            }
        } else if (out.wants(EventKind.QUOTE)) {
            if (input.is(BestQuoteDecoder.TEMPLATE_ID, BestQuoteDecoder.BLOCK_LENGTH)) {
                rememberTop(books.find(input.decode(quote).instrumentId()));
            } else if (input.is(DepthUpdateDecoder.TEMPLATE_ID, DepthUpdateDecoder.BLOCK_LENGTH)) {
                rememberTop(books.find(input.decode(depth).instrumentId()));
            }
        }
    }

    private void rememberTop(@Nullable Book book) {
        quoted = book;
        if (book != null) {
            bidTicks = book.bidTicks();
            bidLots = book.bidLots();
            askTicks = book.askTicks();
            askLots = book.askLots();
        }
    }

    /** Emits the quote or trade of the entry, and the bars of a minute that has ended. */
    void endEntry() {
        final Book tradeBook = traded != null && isTradeAccepted(traded) ? traded : null;
        if (tradeBook != null && out.wants(EventKind.MARKET_TRADE)) {
            final Instrument instrument = tradeBook.instrument();
            out.emit(new MarketTrade(
                    out.header(EventOutput.QUOTE_INDEX),
                    directory.instrument(instrument),
                    trade.tradeId(),
                    EngineEnums.of(trade.aggressor()),
                    EngineUnits.price(instrument, trade.priceTicks()),
                    EngineUnits.quantity(instrument, trade.quantityLots())));
        } else if (quoted != null && quoted.bidTicks() != 0 && hasTopChanged(quoted)) {
            out.emit(quote(EventOutput.QUOTE_INDEX, quoted));
        }
        if (out.isSelected(EventKind.BAR)) {
            bars.advance();
            if (tradeBook != null) {
                bars.onTrade(tradeBook.instrument(), trade.priceTicks(), trade.quantityLots());
            }
        }
        quoted = null;
        traded = null;
    }

    /** With redundant feeds, the engine accepts a trade by advancing the book's trade id to it. */
    private boolean isTradeAccepted(Book book) {
        final boolean isDuplicate =
                book.feeds().isShared() && trade.tradeId() > 0 && book.feeds().tradeId() == lastTradeId;
        return input.isNew() && input.rejection() == null && !isDuplicate;
    }

    private boolean hasTopChanged(Book book) {
        return book.bidTicks() != bidTicks
                || book.bidLots() != bidLots
                || book.askTicks() != askTicks
                || book.askLots() != askLots;
    }

    Quote quote(int index, Book book) {
        final Instrument instrument = book.instrument();
        return new Quote(
                out.header(index),
                directory.instrument(instrument),
                EngineUnits.price(instrument, book.bidTicks()),
                EngineUnits.quantity(instrument, book.bidLots()),
                EngineUnits.price(instrument, book.askTicks()),
                EngineUnits.quantity(instrument, book.askLots()));
    }
}
