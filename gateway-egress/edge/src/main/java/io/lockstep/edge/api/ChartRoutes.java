package io.lockstep.edge.api;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.codecs.ShardName;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.model.Candle;
import io.lockstep.edge.model.CandleVolume;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Envelope;
import io.lockstep.edge.model.OrderBook;
import io.lockstep.edge.model.PnlPoint;
import io.lockstep.edge.model.RecordedSeries;
import io.lockstep.edge.model.StrategyDetails;
import io.lockstep.edge.model.ValuePoint;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.Bars;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Curves;
import io.lockstep.edge.view.LifetimeCurve;
import io.lockstep.edge.view.Quotes;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Section;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.wire.Names;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Routes for order books and time series: candles, volumes, cumulative PnL, account value, and what strategies record. */
public final class ChartRoutes {
    private static final int DEFAULT_BARS = 300;
    private static final int MAX_BARS = 1_000;
    private static final QueryParameter LENGTH =
            new QueryParameter("length", String.class, "Length of an interval, such as 5s, 1m (default) or 1h");

    private static final QueryParameter CURVE_LENGTH = new QueryParameter(
            LENGTH.name(),
            String.class,
            "Length of an interval, such as 5s, 1m (default) or 1h, for the last three days. With all: the cell's whole life in up to 1000 points, whatever the limit");

    private final Replica replica;
    private final CellHistory history;

    public ChartRoutes(Replica replica, CellHistory history) {
        this.replica = replica;
        this.history = history;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/books/{instrument}", "Get the top of an order book")
                        .requires(Scope.READ)
                        .returns(new TypeReference<Envelope<OrderBook>>() {}, this::book),
                Route.get(
                                "/v1/strategies/{strategy}/values/{shard}",
                                "List the values that a strategy recorded for a shard")
                        .requires(Scope.READ)
                        .returns(new TypeReference<Envelope<List<RecordedSeries>>>() {}, this::values),
                series("/v1/bars/{instrument}", "List candles: start in ms, open, high, low, close")
                        .returns(new TypeReference<Envelope<List<Candle>>>() {}, this::candles),
                Route.get(
                                "/v1/strategies/{strategy}/details",
                                "Get a strategy's log, and a bot's own parameters and state")
                        .requires(Scope.READ)
                        .returns(new TypeReference<Envelope<StrategyDetails>>() {}, this::details),
                curve("/v1/account-value/{asset}", "List the account value: time in ms, value")
                        .returns(new TypeReference<Envelope<List<ValuePoint>>>() {}, this::accountValue),
                curve("/v1/profit/{asset}", "List cumulative PnL in an asset: time in ms, PnL")
                        .returns(new TypeReference<Envelope<List<PnlPoint>>>() {}, this::pnl),
                series(
                                "/v1/volumes/{instrument}",
                                "List volume by candle: start in ms, market volume, quantity bought, quantity sold")
                        .returns(new TypeReference<Envelope<List<CandleVolume>>>() {}, this::volumes));
    }

    private static Route.Builder series(String path, String summary) {
        return Route.get(path, summary).requires(Scope.READ).query(LENGTH, QueryParameter.LIMIT);
    }

    private static Route.Builder curve(String path, String summary) {
        return Route.get(path, summary).requires(Scope.READ).query(CURVE_LENGTH, QueryParameter.LIMIT);
    }

    private Envelope<StrategyDetails> details(Call call) {
        final Directory directory = new EngineQueries(replica::ask).directory();
        final int strategyId = Problem.unlessInvalid(() -> directory.strategy(call.path("strategy")))
                .id();
        return replica.ask(host -> Envelope.of(host, history.strategyLogs().of(strategyId)));
    }

    private Envelope<List<RecordedSeries>> values(Call call) {
        final Directory directory = new EngineQueries(replica::ask).directory();
        final int strategyId = Problem.unlessInvalid(() -> directory.strategy(call.path("strategy")))
                .id();
        final int shardId =
                Problem.unlessInvalid(() -> directory.shard(call.path("shard"))).id();
        return replica.ask(host -> Envelope.of(host, history.recorded().of(strategyId, shardId)));
    }

    private Envelope<OrderBook> book(Call call) {
        final int id = instrument(call).instrumentId();
        return replica.ask(host -> Envelope.of(host, Objects.requireNonNull(Quotes.book(host.state(), id))));
    }

    private Envelope<List<Candle>> candles(Call call) {
        final Instrument i = instrument(call);
        final Bars bars = history.market().bars(i.instrumentId());
        if (bars == null) {
            throw unknownInstrument(call);
        }
        return series(
                call,
                bars::latest,
                bar -> new Candle(
                        bar.startNs() / 1_000_000,
                        Decimal.price(i, bar.open()),
                        Decimal.price(i, bar.high()),
                        Decimal.price(i, bar.low()),
                        Decimal.price(i, bar.close())));
    }

    private Envelope<List<CandleVolume>> volumes(Call call) {
        final Instrument i = instrument(call);
        return series(
                call,
                history.market().volumes(i.instrumentId())::latest,
                volume -> new CandleVolume(
                        volume.startNs() / 1_000_000,
                        Decimal.quantity(i, volume.marketLots()),
                        Decimal.quantity(i, volume.boughtLots()),
                        Decimal.quantity(i, volume.soldLots())));
    }

    private Envelope<List<PnlPoint>> pnl(Call call) {
        final Curves.Curve curve = history.profits().pnlCurves().find(call.path("asset"));
        if (curve == null) {
            throw new Problem(ProblemType.NOT_FOUND, "there is no PnL in " + call.path("asset") + " yet")
                    .withRemedy("GET /v1/profit lists the assets that have PnL.");
        }
        return points(call, curve, PnlPoint::new);
    }

    private Envelope<List<ValuePoint>> accountValue(Call call) {
        final Curves.Curve curve = history.profits().valueCurves().find(call.path("asset"));
        return curve == null ? replica.ask(host -> Envelope.of(host, List.of())) : points(call, curve, ValuePoint::new);
    }

    private <T> Envelope<List<T>> points(Call call, Curves.Curve curve, BiFunction<Long, Decimal, T> point) {
        if (!"all".equalsIgnoreCase(call.parameter(LENGTH.name()))) {
            return series(
                    call,
                    curve.recent()::latest,
                    bar -> point.apply(bar.startNs() / 1_000_000, Decimal.money(bar.close())));
        }
        final Envelope<List<LifetimeCurve.Point>> read =
                replica.ask(host -> Envelope.of(host, curve.lifetime().points()));
        return new Envelope<>(
                read.point(),
                read.data().stream()
                        .map(each -> point.apply(each.timeNs() / 1_000_000, Decimal.money(each.units())))
                        .toList());
    }

    /** @param source returns the latest intervals of a length in nanoseconds, up to a number */
    private <S, T> Envelope<List<T>> series(Call call, BiFunction<Long, Integer, List<S>> source, Function<S, T> row) {
        final long lengthNs = lengthNs(call);
        final int limit = call.limit(DEFAULT_BARS, MAX_BARS);
        final Envelope<List<S>> read = replica.ask(host -> Envelope.of(host, source.apply(lengthNs, limit)));
        return new Envelope<>(read.point(), read.data().stream().map(row).toList());
    }

    private static long lengthNs(Call call) {
        final String given = Objects.requireNonNullElse(call.parameter(LENGTH.name()), "1m");
        if (!given.matches("(?i)[1-9][0-9]{0,3}[smh]")) {
            throw Problem.invalid(
                    LENGTH.name(),
                    "must be whole seconds, minutes or hours, but is \"" + given + '"',
                    "Use a length such as 5s, 1m or 1h.");
        }
        return Duration.parse("PT" + given).toNanos();
    }

    /** The instrument in the path, by number or by name. */
    private Instrument instrument(Call call) {
        final String wanted = call.path("instrument");
        return replica.ask(host -> {
            final Book book = wanted.matches("[0-9]{1,9}")
                    ? host.state().books().find(Integer.parseInt(wanted))
                    : bookNamed(host.state(), wanted);
            if (book == null) {
                throw unknownInstrument(call);
            }
            return book.instrument();
        });
    }

    private static @Nullable Book bookNamed(EngineState state, String wanted) {
        final Names names = new Names(state);
        final Function<Book, String> nameOf =
                book -> names.instrument(book.instrument().instrumentId());
        final List<Book> named = ShardName.select(
                wanted,
                Section.all(state.shards()).stream().map(Shard::book).distinct().toList(),
                nameOf);
        if (named.size() > 1) {
            throw new Problem(ProblemType.NOT_FOUND, "instrument " + wanted + " is ambiguous")
                    .withRemedy("Use one of " + named.stream().map(nameOf).toList() + ".");
        }
        return named.isEmpty() ? null : named.getFirst();
    }

    private static Problem unknownInstrument(Call call) {
        return new Problem(
                        ProblemType.NOT_FOUND,
                        "instrument " + call.path("instrument") + " does not exist or is not traded")
                .withRemedy("GET /v1/quotes lists the traded instruments.");
    }
}
