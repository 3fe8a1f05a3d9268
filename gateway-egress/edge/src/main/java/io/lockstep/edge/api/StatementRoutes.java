package io.lockstep.edge.api;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.log.DamagedLogException;
import io.lockstep.archivetools.range.LogPoint;
import io.lockstep.archivetools.range.LogPointParser;
import io.lockstep.archivetools.range.LogRange;
import io.lockstep.archivetools.statement.Listing;
import io.lockstep.archivetools.statement.Selection;
import io.lockstep.archivetools.statement.Statement;
import io.lockstep.archivetools.statement.StatementReader;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.http.Response;
import io.lockstep.edge.people.Scope;
import io.lockstep.strategies.MissingStrategyError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Produces statements by replaying a member's files, one request at a time. The bodies are the files of {@code ./lockstep report}. */
public final class StatementRoutes {
    /** A response is built in memory. */
    private static final int MAX_CSV_CHARS = 32 << 20;

    /** The page has its style sheet inline, and no script. */
    private static final String HTML_POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

    private static final QueryParameter[] SELECTION = {
        new QueryParameter(
                "from", String.class, "Start: a date, a time, a log position, or an offset from the end such as -7d"),
        new QueryParameter("to", String.class, "End, inclusive of the whole day, minute or second given"),
        new QueryParameter("strategy", String.class, "A strategy's name; \"by hand\" selects manual orders"),
        new QueryParameter("account", int.class, "An account's number"),
        new QueryParameter("asset", String.class, "The settlement asset of the metrics, if there are several")
    };

    private final HistoricalState historical;

    /** @param members the directory of a member's files; null if none is on this machine */
    public StatementRoutes(@Nullable Path members) {
        historical = new HistoricalState(members);
    }

    public List<Route> routes() {
        return List.of(
                route("/v1/statement", "Get a statement: performance, trades, fees, funding and transfers")
                        .build(
                                new Route.Success(List.of(200), Response.JSON, Object.class),
                                call -> response(
                                        Response.JSON, read(call, _ -> {}).json())),
                route("/v1/statement.html", "Get a statement as a page")
                        .build(
                                new Route.Success(List.of(200), "text/html", String.class),
                                call -> response(
                                                "text/html; charset=utf-8",
                                                read(call, _ -> {}).html())
                                        .with("Content-Security-Policy", HTML_POLICY)),
                route("/v1/statement.csv", "Get one table of a statement as CSV")
                        .query(new QueryParameter(
                                "table",
                                String.class,
                                "One of " + Arrays.toString(Listing.values()) + "; default: metrics"))
                        .build(new Route.Success(List.of(200), "text/csv", String.class), this::csv));
    }

    private static Route.Builder route(String path, String summary) {
        return Route.get(path, summary).requires(Scope.READ).query(SELECTION);
    }

    private static Response response(String type, String body) {
        return new Response(200, type, body.getBytes(StandardCharsets.UTF_8), Map.of());
    }

    private Response csv(Call call) {
        final Listing listing = Objects.requireNonNullElse(parameter(call, "table", Listing::parse), Listing.METRICS);
        final StringBuilder text = new StringBuilder();
        final Consumer<String> lines = line -> {
            if (text.append(line).append("\r\n").length() > MAX_CSV_CHARS) {
                throw new Problem(
                                ProblemType.INVALID_VALUE, "the table is larger than " + (MAX_CSV_CHARS >> 20) + " MiB")
                        .withRemedy("Choose a shorter period, or use lockstep report.");
            }
        };
        if (listing == Listing.FILLS) {
            read(call, lines);
        } else {
            read(call, _ -> {}).table(listing).csv().forEach(lines);
        }
        return response("text/csv; charset=utf-8", text.toString())
                .with("Content-Disposition", "attachment; filename=\"" + listing + ".csv\"");
    }

    private synchronized Statement read(Call call, Consumer<String> fillCsv) {
        final LogPoint from = parameter(call, "from", StatementRoutes::point);
        final LogPoint to = parameter(call, "to", StatementRoutes::point);
        final Selection selection = new Selection(
                parameter(call, "strategy", text -> text),
                parameter(call, "account", StatementRoutes::account),
                parameter(call, "asset", text -> text));
        try {
            final History history = History.open(historical.members(), null);
            final LogRange period = LogRange.find(from, to, history.archive(), history.end());
            return StatementReader.read(history, period, selection, fillCsv);
        } catch (IllegalArgumentException e) {
            throw new Problem(ProblemType.INVALID_VALUE, String.valueOf(e.getMessage()))
                    .withRemedy("Change the period, the strategy or the account.");
        } catch (IOException | DamagedLogException | MissingStrategyError e) {
            throw new Problem(ProblemType.NOT_READY, "the log cannot be read: " + e.getMessage())
                    .withRemedy("Check data-dir in edge.conf, and run lockstep archive verify.");
        }
    }

    /** A URL decodes the plus of 07:35+09:00 as a space. */
    private static LogPoint point(String text) {
        return LogPointParser.parse(text.replaceFirst("(:[0-9.]+) (?=[0-9]{2}:?[0-9]{2}$)", "$1+"));
    }

    private static Integer account(String text) {
        if (!text.matches("[0-9]{1,5}")) {
            throw new IllegalArgumentException("account must be a number, but is \"" + text + '"');
        }
        return Integer.valueOf(text);
    }

    /** Null if it is absent or empty, as an unused field of a form is. */
    private static <T> @Nullable T parameter(Call call, String name, Function<String, T> parser) {
        final String text = call.parameter(name);
        try {
            return text == null || text.isBlank() ? null : parser.apply(text.strip());
        } catch (IllegalArgumentException e) {
            throw Problem.of(ProblemType.INVALID_VALUE, name, String.valueOf(e.getMessage()));
        }
    }
}
