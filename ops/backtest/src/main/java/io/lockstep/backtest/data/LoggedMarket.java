package io.lockstep.backtest.data;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.log.LogReader;
import io.lockstep.archivetools.range.LogTimes;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedFilters;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.InstrumentTerms;
import io.lockstep.statemachine.engine.market.OrderFilters;
import io.lockstep.strategies.KeptStrategies;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the feeds of a cell told it, from the log on a member's disk. The cell may be running. It begins with the books as the engine knew
 * them, so what was long before is not read, and need not be there.
 */
final class LoggedMarket implements PastMarket {
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Watcher NOBODY = new Watcher() {};

    private final Path archive;
    private final long begin;
    private final long beginNs;
    private final long end;
    private final LoggedCell cell;
    private final List<FeedInstrument> instruments = new ArrayList<>();

    /** Of each of them in the cell. */
    private final List<Integer> cellNumbers = new ArrayList<>();

    /** Of each of them where the market begins; null where the cell did not know it yet. */
    private final List<@Nullable Book> books = new ArrayList<>();

    private final EngineState first;
    private final EngineState last;

    private LoggedMarket(History history, Playhead first, Playhead last, DataChoice choice) throws IOException {
        archive = history.archive();
        begin = first.position();
        beginNs = first.state().clock().nowNs();
        end = history.end();
        this.first = first.state();
        this.last = last.state();
        cell = LoggedCell.of(last.state(), KeptStrategies.besideArchive(archive));
        final List<FeedInstrument> all = IntStream.range(0, last.state().books().end())
                .mapToObj(last.state().books()::find)
                .filter(Objects::nonNull)
                .map(book -> rules(book.instrument(), book.instrument().instrumentId()))
                .toList();
        choice.requireExchanges(all.stream().map(Sources::name).toList());
        final Set<FeedInstrument> wanted = Set.copyOf(choice.select(all, Sources::name));
        final Set<String> defined = new TreeSet<>();
        for (final FeedInstrument each : all) {
            defined.add(each.symbol());
            if (wanted.contains(each)) {
                instruments.add(each.withId(instruments.size()));
                cellNumbers.add(each.instrumentId());
                books.add(first.state().books().find(each.instrumentId()));
            }
        }
        if (defined.isEmpty()) {
            throw new IOException("the log in " + archive
                    + " defines no instrument: use the data directory of a cell that has received market data");
        }
        if (instruments.isEmpty()) {
            throw new IOException("no data for " + String.join(", ", choice.symbols())
                    + " in the log: set --symbol to one of " + String.join(", ", defined));
        }
    }

    /**
     * Reads what was known at both ends of a time.
     *
     * @param dataDirectory of a cell, or of one of its members
     * @param fromNs {@link Long#MIN_VALUE} is the beginning of the log
     * @param toNs {@link Long#MAX_VALUE} is its end
     * @throws IOException where no log can be read, or it has nothing of them
     */
    static LoggedMarket of(Path dataDirectory, DataChoice choice, long fromNs, long toNs) throws IOException {
        final History history = History.open(dataDirectory, null);
        final long from = fromNs == Long.MIN_VALUE ? 0 : LogTimes.before(Instant.ofEpochSecond(0, fromNs), history);
        final long to =
                toNs == Long.MAX_VALUE ? history.end() : LogTimes.before(Instant.ofEpochSecond(0, toNs), history);
        if (from >= history.end() || to <= from) {
            throw new IOException(
                    "the log in " + history.archive() + " has no data in the selected period: check --from and --to");
        }
        return new LoggedMarket(history, history.at(from, NOBODY), history.at(to, NOBODY), choice);
    }

    static FeedInstrument rules(Instrument logged, int number) {
        return instrument(logged.terms(), number).withFilters(filters(logged.filters()));
    }

    private static FeedFilters filters(OrderFilters logged) {
        if (logged.isDefault()) {
            return FeedFilters.NONE;
        }
        final FeedFilters.MarketOrders market = new FeedFilters.MarketOrders(
                logged.marketMinLots(),
                logged.marketMaxLots(),
                logged.marketStepLots(),
                logged.marketHasMinNotional(),
                logged.marketHasMaxNotional());
        return new FeedFilters(
                logged.minPriceTicks(),
                logged.maxPriceTicks(),
                market,
                FeedFilters.NONE.sideBands(),
                FeedFilters.NONE.caps());
    }

    private static FeedInstrument instrument(InstrumentTerms terms, int number) {
        return new FeedInstrument(
                number,
                Venue.valueOf(terms.venue().name()),
                InstrumentKind.valueOf(terms.kind().name()),
                terms.symbol(),
                terms.baseAsset(),
                terms.quoteAsset(),
                terms.priceExponent(),
                terms.quantityExponent(),
                terms.priceStepTicks(),
                terms.quantityStepLots(),
                terms.minQuantityLots(),
                terms.maxQuantityLots(),
                terms.minNotionalUnits(),
                new FeedTerms(
                        InstrumentStatus.valueOf(terms.status().name()),
                        terms.settleAsset(),
                        terms.maxNotionalUnits(),
                        terms.contractUnits(),
                        terms.bandUpPpm(),
                        terms.bandDownPpm(),
                        terms.makerFeePpm(),
                        terms.takerFeePpm(),
                        terms.fundingIntervalNs(),
                        terms.expiryNs()));
    }

    @Override
    public List<FeedInstrument> instruments() {
        return instruments;
    }

    @Override
    public List<String> notes() {
        return Stream.concat(
                        Stream.of("market data and trading rules come from the cell's log in " + archive.getParent()),
                        cell.config().strategies().stream()
                                .filter(each -> !each.start())
                                .map(
                                        each -> "the cell's strategy " + each.name()
                                                + " is left out, because it was stopped at the end. To include it, set --to to a time when it ran"))
                .toList();
    }

    @Override
    public long pauseNs() {
        return PAUSE_NS;
    }

    @Override
    public LoggedCell cell() {
        return cell;
    }

    @Override
    public Playback play(MarketData to) throws IOException {
        final LoggedPlayback log = new LoggedPlayback(
                LogReader.behind(begin, archive, true), end, beginNs, FeedsThen.of(first, last), cellNumbers, to);
        return books.stream().allMatch(book -> book == null) ? log : new ContinuedPlayback(beginNs, books, log, to);
    }
}
