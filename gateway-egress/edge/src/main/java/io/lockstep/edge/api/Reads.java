package io.lockstep.edge.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.edge.http.Answer;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.Trouble;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.Amounts;
import io.lockstep.edge.view.Bars;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Channel;
import io.lockstep.edge.view.Cursor;
import io.lockstep.edge.view.EventLog.Event;
import io.lockstep.edge.view.Json;
import io.lockstep.edge.view.Quotes;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Section;
import io.lockstep.edge.view.Sections;
import io.lockstep.edge.view.Volumes;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What can be seen. Every answer says of which position of the log it is. */
public final class Reads {
    private static final int USUAL = 100;
    private static final int MOST = 1_000;
    private static final String PAGING_REMEDY = "Follow the link in next of the previous page.";

    private static final Set<String> NOW_ONLY = Set.of("summary", "profit", "members", "latency", "report");
    private static final Set<String> OF_MEMBERS = Set.of("summary", "members");
    private static final Map<String, String> SUMMARIES = Map.ofEntries(
            Map.entry("summary", "Get an overview of the cell"),
            Map.entry("instruments", "List the instruments and their trading rules"),
            Map.entry("quotes", "List the best bid and ask of each traded instrument"),
            Map.entry("positions", "List the position and PnL of each shard"),
            Map.entry("balances", "List the account balances"),
            Map.entry("ledger", "Get the trial balance"),
            Map.entry("profit", "List PnL by day, strategy, shard and account"),
            Map.entry("strategies", "List the strategies and their parameters"),
            Map.entry("limits", "List the risk limits and their utilisation"),
            Map.entry("limit-types", "List the risk limits that can be added"),
            Map.entry("trading-states", "List the trading state of each scope"),
            Map.entry("changes", "List the changes that are pending approval"),
            Map.entry("gateways", "List the active gateway of each account"),
            Map.entry("members", "List the status of the cluster members"),
            Map.entry("latency", "Get order latency percentiles by hop"),
            Map.entry("report", "Get PnL, fees, and counts of orders, fills, rejections and events"),
            Map.entry("journal", "List the ledger's journal entries, newest first"),
            Map.entry("fills", "List fills, newest first"),
            Map.entry("decisions", "List the orders that risk checks rejected, newest first"),
            Map.entry("events", "List operational events, newest first"));

    private final Replica replica;
    private final CellHistory history;
    private final Sections sections;
    private final Past past;
    private final Targets targets;

    /** @param members where their files are, to look back; null where none are on this machine */
    public Reads(Replica replica, CellHistory history, Sections sections, @Nullable Path members) {
        past = new Past(members);
        this.replica = replica;
        this.history = history;
        this.sections = sections;
        targets = new Targets(replica);
    }

    public List<Route> routes() {
        final List<Route> routes = new ArrayList<>();
        sections.byName().forEach((name, section) -> routes.add(section(name, section)));
        routes.add(Route.get("/v1/books/{instrument}", Scope.READ, "Get the top of an order book", this::book));
        routes.add(Route.get(
                "/v1/bars/{instrument}",
                Scope.READ,
                "List candles: start in ms, open, high, low, close",
                this::bars,
                "length",
                "limit"));
        routes.add(Route.get(
                "/v1/profit/{asset}",
                Scope.READ,
                "List cumulative PnL in an asset: time in ms, PnL",
                this::profit,
                "length",
                "limit"));
        routes.add(Route.get(
                "/v1/volumes/{instrument}",
                Scope.READ,
                "List volume by candle: start in ms, market volume, quantity bought, quantity sold",
                this::volumes,
                "length",
                "limit"));
        routes.add(Route.get(
                "/v1/orders",
                Scope.READ,
                "List orders with their attempts, newest first",
                this::orders,
                HistoryFilter.parametersAnd("state", "limit", "before")));
        routes.add(Route.get("/v1/orders/{order}", Scope.READ, "Get an order with its attempts", this::order));
        for (final Channel channel : List.of(Channel.FILLS, Channel.DECISIONS, Channel.JOURNAL, Channel.EVENTS)) {
            routes.add(Route.get(
                    "/v1/" + channel.text(),
                    Scope.READ,
                    SUMMARIES.getOrDefault(channel.text(), ""),
                    call -> events(channel, call),
                    channel == Channel.FILLS
                            ? HistoryFilter.parametersAnd("limit", "before")
                            : new String[] {"limit", "before"}));
        }
        return routes;
    }

    /** What is read from the engine's state alone can be read of an earlier one too. */
    private Route section(String name, Section section) {
        final String summary = SUMMARIES.getOrDefault(name, name);
        return NOW_ONLY.contains(name)
                ? Route.get("/v1/" + name, Scope.READ, summary, call -> now(name, section))
                : Route.get("/v1/" + name, Scope.READ, summary, call -> section(section, call), "asOf");
    }

    private Answer now(String name, Section section) {
        if (OF_MEMBERS.contains(name)) {
            sections.members().refresh();
        }
        return Answer.json(sections.describe(section));
    }

    private Answer section(Section section, Call call) {
        final String asOf = call.parameter("asOf");
        return asOf == null ? Answer.json(sections.describe(section)) : past.describe(section, asOf);
    }

    /**
     * What was read, and how it is written.
     *
     * @param next leads to more; null where there is none
     */
    private record Found(@Nullable String next, Json.Writer data) {}

    /** Reads while the engine stands still: so all that happened up to the position that is named is in it, and nothing later. */
    private Answer placed(Supplier<Found> read) {
        return replica.ask(host -> {
            final Found found = read.get();
            return Answer.json(200, json -> {
                Sections.place(json, host);
                if (found.next() != null) {
                    json.writeStringField("next", found.next());
                }
                json.writeFieldName("data");
                found.data().write(json);
            });
        });
    }

    private Answer book(Call call) {
        final int id = instrument(call);
        return replica.ask(host -> {
            final Book book = host.state().books().find(id);
            if (book == null) {
                throw unknownInstrument(id);
            }
            return Answer.json(200, json -> {
                Sections.place(json, host);
                json.writeFieldName("data");
                Quotes.depth(json, book, host.state().clock().nowNs());
            });
        });
    }

    /** The instrument in the path, by number or by name. */
    private int instrument(Call call) {
        final String wanted = call.place("instrument");
        if (wanted.matches("[0-9]{1,9}")) {
            return Integer.parseInt(wanted);
        }
        return replica.ask(host -> Section.all(host.state().shards()).stream()
                .map(Shard::instrument)
                .filter(each -> Quotes.name(each).equalsIgnoreCase(wanted))
                .findFirst()
                .orElseThrow(() -> unknownInstrument(wanted))
                .instrumentId());
    }

    private static Problem unknownInstrument(Object id) {
        return new Problem(Trouble.NOT_FOUND, "instrument " + id + " does not exist or is not traded")
                .withRemedy("GET /v1/quotes lists the traded instruments.");
    }

    private Answer volumes(Call call) {
        final int id = instrument(call);
        final Book book = replica.ask(host -> host.state().books().find(id));
        if (book == null) {
            throw unknownInstrument(id);
        }
        final List<Volumes.Volume> latest = history.market().volumes(id).latest(lengthNs(call), call.limit(300, MOST));
        return placed(() -> new Found(null, json -> Quotes.volumes(json, book.instrument(), latest)));
    }

    private Answer bars(Call call) {
        final int id = instrument(call);
        final Bars bars = history.market().bars(id);
        if (bars == null) {
            throw unknownInstrument(id);
        }
        final List<Bars.Bar> latest = bars.latest(lengthNs(call), call.limit(300, MOST));
        return replica.ask(host -> Answer.json(200, json -> {
            Sections.place(json, host);
            json.writeFieldName("data");
            final Book book = host.state().books().find(id);
            if (book != null) {
                Quotes.bars(json, book.instrument(), latest);
            }
        }));
    }

    private static long lengthNs(Call call) {
        final String text = call.parameter("length");
        final long lengthNs = Quotes.lengthNs(text == null ? "1m" : text);
        if (lengthNs == 0) {
            throw Problem.invalid(
                    "length",
                    "must be whole seconds, minutes or hours, but is \"" + text + '"',
                    "Use a length such as 5s, 1m or 1h.");
        }
        return lengthNs;
    }

    /** How the whole profit in an asset went. */
    private Answer profit(Call call) {
        final Bars bars = history.earnings().totals().get(call.place("asset"));
        if (bars == null) {
            throw new Problem(Trouble.NOT_FOUND, "there is no PnL in " + call.place("asset") + " yet")
                    .withRemedy("GET /v1/profit lists the assets that have PnL.");
        }
        final long lengthNs = lengthNs(call);
        final int most = call.limit(300, MOST);
        return placed(() -> {
            final List<Bars.Bar> latest = bars.latest(lengthNs, most);
            return new Found(null, json -> curve(json, latest));
        });
    }

    private static void curve(JsonGenerator json, List<Bars.Bar> bars) throws IOException {
        json.writeStartArray();
        for (final Bars.Bar bar : bars) {
            json.writeStartArray();
            json.writeNumber(bar.startNs() / 1_000_000);
            json.writeString(Amounts.money(bar.close()));
            json.writeEndArray();
        }
        json.writeEndArray();
    }

    /** The parameter state; null selects all orders. */
    static @Nullable Boolean isOpen(Call call) {
        final String state = call.parameter("state");
        if (state != null && !List.of("open", "ended").contains(state)) {
            throw Problem.invalid(
                    "state", "must be open or ended, but is \"" + state + '"', "Omit it to get all orders.");
        }
        return state == null ? null : state.equals("open");
    }

    private Answer orders(Call call) {
        final Boolean isOpen = isOpen(call);
        final String before = call.parameter("before");
        if (before != null && !before.matches("[0-9]{1,18}")) {
            throw Problem.invalid("before", "must be an order ID, but is \"" + before + '"', PAGING_REMEDY);
        }
        final int most = call.limit(USUAL, MOST);
        final HistoryFilter filter = new HistoryFilter(call, targets, "opened");
        return placed(() -> {
            final Map<Long, byte[]> found = history.orders()
                    .list(before == null ? Long.MAX_VALUE : Long.parseLong(before), isOpen, filter, most);
            final Long last =
                    found.keySet().stream().reduce((first, second) -> second).orElse(null);
            final String next = last == null || found.size() < most ? null : filter.next("/v1/orders", last);
            return new Found(next, json -> raw(json, found.values()));
        });
    }

    private static void raw(JsonGenerator json, Iterable<byte[]> values) throws IOException {
        json.writeStartArray();
        for (final byte[] value : values) {
            Json.raw(json, value);
        }
        json.writeEndArray();
    }

    private Answer order(Call call) {
        final long id = call.number("order");
        return placed(() -> {
            final byte[] order = history.orders().find(id);
            if (order == null) {
                throw new Problem(
                                Trouble.NOT_FOUND,
                                "order " + id + " does not exist, or ended too long ago to be in memory")
                        .withRemedy("Search the log with ./lockstep archive log.");
            }
            return new Found(null, json -> Json.raw(json, order));
        });
    }

    private Answer events(Channel channel, Call call) {
        final String before = call.parameter("before");
        final Cursor cursor = before == null ? null : Cursor.parse(before);
        if (before != null && cursor == null) {
            throw Problem.invalid(
                    "before", "must be an event cursor such as 1234.0, but is \"" + before + '"', PAGING_REMEDY);
        }
        final int most = call.limit(USUAL, MOST);
        final HistoryFilter filter = new HistoryFilter(call, targets, "time");
        return placed(() -> {
            final List<Event> events = history.channel(channel).newest(cursor, filter, most);
            final String next = events.size() < most
                    ? null
                    : filter.next("/v1/" + channel.text(), events.getLast().at());
            return new Found(next, json -> events(json, events));
        });
    }

    /** Each with its place. */
    private static void events(JsonGenerator json, List<Event> events) throws IOException {
        json.writeStartArray();
        for (final Event event : events) {
            json.writeStartObject();
            json.writeStringField("at", event.at().toString());
            json.writeFieldName("data");
            Json.raw(json, event.data());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
