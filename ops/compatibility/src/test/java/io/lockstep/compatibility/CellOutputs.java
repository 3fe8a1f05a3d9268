package io.lockstep.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.archivetools.history.FileEventStream;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.profit.PnlMain;
import io.lockstep.bots.compare.ReportsMain;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Channel;
import io.lockstep.edge.view.Sections;
import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventJson;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What scripts can read about a stored cell, as one JSON document: commands, CSV files, the connectors' events, and the API's data. */
final class CellOutputs {
    private static final List<String> TABLES = List.of(
            "balances",
            "days",
            "fees",
            "fills",
            "funding",
            "instruments",
            "metrics",
            "positions",
            "strategies",
            "trades",
            "transfers");

    /** These describe the running processes. */
    private static final Set<String> LIVE_SECTIONS = Set.of("summary", "members", "gateways");

    private static final int MAX_ROWS = 45;

    private final ObjectNode all = Json.MAPPER.createObjectNode();
    private final Path cell;

    private CellOutputs(Path cell) {
        this.cell = cell;
    }

    static String of(Path cell) throws IOException {
        final CellOutputs outputs = new CellOutputs(cell);
        outputs.addCommands();
        outputs.addTables();
        outputs.addEventsAndApi();
        thin(outputs.all);
        return outputs.all.toString().replace(cell.toString(), "CELL");
    }

    private String run(Class<?> main, Object... arguments) {
        return Programs.run(
                main,
                0,
                Stream.concat(Stream.of(arguments), Stream.of("--data-dir", cell))
                        .toArray());
    }

    private void addCommands() throws IOException {
        add("pnl", run(PnlMain.class, "--json"));
        add("report", run(ReportsMain.class, "--json"));
        add("state", run(ArchiveMain.class, "state", "--json"));
        add("why", run(ArchiveMain.class, "why", "--json", 1));
        add("whyNot", run(ArchiveMain.class, "why-not", "--json"));
    }

    private void add(String name, String documents) throws IOException {
        all.withArrayProperty(name)
                .addAll(Json.MAPPER
                        .readerFor(JsonNode.class)
                        .<JsonNode>readValues(documents)
                        .readAll());
    }

    private void addTables() throws IOException {
        for (final String table : TABLES) {
            addCsv("report-" + table, run(ReportsMain.class, "--csv", table));
        }
        final Path export = cell.resolve("export");
        run(
                ArchiveMain.class,
                "export",
                "--format=CSV",
                "--what=FILLS,ORDERS,LEDGER,POSITIONS,DECISIONS",
                "--out",
                export);
        try (Stream<Path> files = Files.walk(export)) {
            for (final Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                addCsv("export-" + export.relativize(file).getName(0), Files.readString(file));
            }
        }
    }

    /** Columns are named by their index, because scripts also read them that way. */
    private void addCsv(String name, String text) {
        for (final String line : text.lines().toList()) {
            final ObjectNode row = all.withArrayProperty(name).addObject();
            for (final String value : line.split(",", -1)) {
                row.put("column" + row.size(), value);
            }
        }
    }

    /** The compared sections need no members. */
    @SuppressWarnings("NullAway")
    private void addEventsAndApi() throws IOException {
        final CellHistory history = new CellHistory(200);
        final Collector collector = new Collector(new ArrayList<>(), new ArrayList<>());
        new FileEventStream(History.open(cell, 0), StreamStart.BEGINNING).run(history.and(collector));
        for (final Event event : collector.events) {
            add("event-" + EventKind.of(event), new String(EventJson.write(event), StandardCharsets.UTF_8));
        }
        for (final Channel channel : Channel.values()) {
            addApi("stream-" + channel.text(), history.channel(channel).after(Cursor.START, Integer.MAX_VALUE));
        }
        for (final var section : new Sections(history, null, "PAPER").byName().entrySet()) {
            if (!LIVE_SECTIONS.contains(section.getKey())) {
                addApi(
                        "api-" + section.getKey(),
                        section.getValue()
                                .reader()
                                .apply(collector.starts.getLast().state()));
            }
        }
    }

    private void addApi(String name, Object value) throws IOException {
        all.set(name, Json.MAPPER.readTree(Json.bytes(value)));
    }

    private record Collector(List<EventContext> starts, List<Event> events) implements EventListener {
        @Override
        public Set<EventKind> kinds() {
            return EventKind.withoutMarketData();
        }

        @Override
        public void onStart(EventContext context) {
            starts.add(context);
        }

        @Override
        public void onEvent(Event event) {
            events.add(event);
        }
    }

    /** Keeps evenly spaced rows of a long list, so that the stored file stays small. */
    private static void thin(JsonNode node) {
        if (node instanceof ArrayNode rows) {
            final int step = Math.ceilDiv(rows.size(), MAX_ROWS);
            for (int i = rows.size() - 2; i > 0; i--) {
                if (i % step != 0) {
                    rows.remove(i);
                }
            }
        }
        node.forEach(CellOutputs::thin);
    }
}
