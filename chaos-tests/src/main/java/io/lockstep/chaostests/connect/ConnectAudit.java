package io.lockstep.chaostests.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.archivetools.history.FileEventStream;
import io.lockstep.archivetools.history.History;
import io.lockstep.cell.Cell;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.chaostests.chaos.SecretSearch;
import io.lockstep.connect.kafka.EventTopic;
import io.lockstep.connect.postgres.Table;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventJson;
import io.lockstep.events.EventKind;
import io.lockstep.events.OrderUpdated;
import io.lockstep.events.PnlMarked;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.services.Kcat;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/** Compares what the servers hold with the stopped cell's log, and with the venue's own ledger. */
final class ConnectAudit {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_EXAMPLES = 3;

    private final ConnectedCell connected;
    private final List<Event> log = new ArrayList<>();
    private final List<VenueLedgerFile.Line> venue;
    private final List<String> violations = new ArrayList<>();
    private final Map<String, Integer> counts = new LinkedHashMap<>();

    ConnectAudit(ConnectedCell connected) throws IOException {
        this.connected = connected;
        final Cell cell = connected.trading().cell();
        venue = VenueLedgerFile.read(cell.ledger());
        final Set<EventKind> kinds = EventKind.withoutMarketData();
        kinds.add(EventKind.BAR);
        kinds.add(EventKind.PNL_MARKED);
        try (EventStream files = new FileEventStream(History.open(cell.directory(), null), StreamStart.BEGINNING)) {
            files.run(EventListener.of(kinds, log::add));
        }
        log.removeIf(event -> event instanceof AttemptSent attempt && attempt.repeated());
    }

    List<String> violations() {
        return violations;
    }

    /** How many items each comparison expected. */
    Map<String, Integer> counts() {
        return counts;
    }

    void checkAll(IntentProducer intents) throws IOException, SQLException {
        checkKafka();
        try (Connection database =
                DriverManager.getConnection(connected.servers().postgres().jdbcUrl() + "&currentSchema=lockstep")) {
            checkPostgres(database);
        }
        checkValkey();
        checkIntents(intents);
        final SecretSearch secrets = SecretAudit.search(connected.trading().cell());
        counts.put("filesSearchedForSecrets", secrets.files());
        violations.addAll(secrets.findings());
    }

    private void checkKafka() throws IOException {
        final Kcat kcat = connected.kcat();
        final List<String> values = new ArrayList<>();
        for (final EventTopic topic : EnumSet.complementOf(EnumSet.of(EventTopic.QUOTE, EventTopic.MARKET_TRADE))) {
            final Map<String, Cursor> latestByKey = new HashMap<>();
            for (final Kcat.Message message : kcat.read(topic.topicName())) {
                values.add(message.value());
                final Cursor cursor = cursor(JSON.readTree(message.value()));
                final Cursor previous = latestByKey.put(message.key(), cursor);
                if (previous != null && previous.compareTo(cursor) >= 0) {
                    violations.add(
                            topic.topicName() + ": " + cursor + " follows " + previous + " for key " + message.key());
                }
            }
        }
        final Cursor end = cursor(
                JSON.readTree(kcat.read("lockstep.events.cursor").getLast().value()));
        compare(
                "kafkaEvents",
                upTo(end)
                        .filter(event -> !(event instanceof PnlMarked))
                        .map(event -> new String(EventJson.write(event), UTF_8))
                        .toList(),
                values);
        compare(
                "kafkaFills",
                venueFills(),
                fills(kcat.read(EventTopic.FILL.topicName()).stream().map(Kcat.Message::value)));
    }

    private void checkPostgres(Connection database) throws SQLException {
        final List<String> ids = new ArrayList<>();
        for (final Table table : Table.values()) {
            final String firstEntry = table == Table.POSTINGS ? " WHERE entry = 0" : "";
            ids.addAll(query(database, "log_position || '.' || log_index FROM " + table.sqlName() + firstEntry));
        }
        final String[] end = query(database, "log_position || ' ' || log_index FROM log_cursor")
                .getFirst()
                .split(" ");
        final Stream<Event> expected = upTo(new Cursor(Long.parseLong(end[0]), Integer.parseInt(end[1])));
        compare(
                "postgresEvents",
                expected.map(event -> event.cursor().toString()).toList(),
                ids);
        compare(
                "postgresFills",
                venueFills(),
                query(
                        database,
                        "concat_ws(' ', trade_id, trim_scale(price), trim_scale(quantity), trim_scale(fee)) FROM fills"));
        compare(
                "postgresPnl",
                query(
                        database,
                        "shard || ' ' || trim_scale(realised_pnl - fees + funding) FROM positions WHERE fees <> 0"),
                query(
                        database,
                        "shard || ' ' || trim_scale(sum(net)) FROM daily_pnl GROUP BY shard HAVING sum(fees) <> 0"));
    }

    private void checkValkey() throws IOException {
        try (Jedis valkey = new Jedis(URI.create(connected.servers().valkeyUrl()))) {
            compare(
                    "valkeyFills",
                    venueFills(),
                    fills(valkey.xrange("lockstep:fills", "-", "+").stream()
                            .map(entry -> entry.getFields().get("json"))));
        }
    }

    private void checkIntents(IntentProducer intents) throws IOException {
        final List<String> ids = new ArrayList<>();
        final List<String> accepted = new ArrayList<>();
        final List<String> acceptedQuantities = new ArrayList<>();
        for (final Kcat.Message message : connected.kcat().read("evt.trading.intent.v1")) {
            if (!message.key().startsWith(IntentProducer.ID_PREFIX)) {
                continue;
            }
            final JsonNode result = JSON.readTree(message.value());
            final String status = result.path("status").asText();
            ids.add(message.key());
            if (!status.equals("ACCEPTED")) {
                counts.merge("intents." + result.path("reason").asText(status), 1, Integer::sum);
            }
            if (intents.expired().contains(message.key()) && !status.equals("EXPIRED")) {
                violations.add("the expired intent " + message.key() + " is " + status);
            } else if (status.equals("ACCEPTED")) {
                final String quantity =
                        plain(String.valueOf(intents.quantities().get(message.key())));
                accepted.add(result.path("orderId").asLong() + " " + quantity);
                acceptedQuantities.add(quantity);
            }
        }
        compare("intentResults", List.copyOf(intents.quantities().keySet()), ids);
        compare(
                "acceptedIntents",
                accepted,
                log.stream()
                        .flatMap(event -> event instanceof OrderUpdated order
                                        && order.strategy() == null
                                        && order.shard().id() == ConnectedCell.INTENT_SHARD_ID
                                ? Stream.of(order.orderId() + " "
                                        + plain(order.quantity().toString()))
                                : Stream.empty())
                        .distinct()
                        .toList());
        final int deadLetters = connected.kcat().read("cmd.order.v1.dlq").size();
        if (deadLetters != intents.deadLetters()) {
            violations.add(deadLetters + " dead letters, but " + intents.deadLetters() + " were expected");
        }
        checkIntentsAtVenue(acceptedQuantities);
    }

    /** An accepted intent need not reach the venue: its attempt can miss its deadline during a failover. */
    private void checkIntentsAtVenue(List<String> acceptedQuantities) {
        final String prefix = "L-" + TradingCell.CELL + "-" + ConnectedCell.INTENT_SHARD_ID + "-";
        final List<String> arrived = venue.stream()
                .filter(line -> line.isOrder() && line.clientOrderId().startsWith(prefix))
                .filter(line -> !line.clientOrderId().endsWith("-" + ConnectedCell.MAKER_ID))
                .map(line -> plain(line.fields().getOrDefault("quantity", "0")))
                .toList();
        compare(
                "intentsAtVenue",
                acceptedQuantities.stream()
                        .filter(Set.copyOf(arrived)::contains)
                        .toList(),
                arrived);
    }

    private Stream<Event> upTo(Cursor end) {
        return log.stream().filter(event -> event.cursor().compareTo(end) <= 0);
    }

    private static Cursor cursor(JsonNode json) {
        return new Cursor(json.path("position").asLong(), json.path("index").asInt());
    }

    private List<String> venueFills() {
        return venue.stream()
                .filter(VenueLedgerFile.Line::isFill)
                .map(line -> fill(name -> line.fields().getOrDefault(name, "")))
                .toList();
    }

    private static List<String> fills(Stream<String> records) throws IOException {
        final List<String> fills = new ArrayList<>();
        for (final String record : records.toList()) {
            final JsonNode json = JSON.readTree(record);
            fills.add(fill(name -> json.path(name).asText()));
        }
        return fills;
    }

    private static String fill(Function<String, String> fields) {
        return Stream.of("tradeId", "price", "quantity", "fee")
                .map(fields)
                .map(ConnectAudit::plain)
                .collect(Collectors.joining(" "));
    }

    private static String plain(String decimal) {
        return new BigDecimal(decimal).stripTrailingZeros().toPlainString();
    }

    private static List<String> query(Connection database, String columnAndRest) throws SQLException {
        final List<String> values = new ArrayList<>();
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery("SELECT " + columnAndRest)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    /** Compares as multisets. An empty expectation is a violation too, because the run would have proved nothing. */
    private void compare(String name, List<String> expected, List<String> actual) {
        counts.put(name, expected.size());
        final Map<String, Integer> surplus = new TreeMap<>();
        actual.forEach(item -> surplus.merge(item, 1, Integer::sum));
        expected.forEach(item -> surplus.merge(item, -1, Integer::sum));
        surplus.values().removeIf(count -> count == 0);
        if (expected.isEmpty()) {
            violations.add(name + ": there was nothing to compare");
        }
        surplus.entrySet().stream()
                .limit(MAX_EXAMPLES)
                .forEach(item -> violations.add(name + ": " + surplus.size() + " differences, such as this "
                        + (item.getValue() > 0 ? "surplus" : "missing") + " one: " + item.getKey()));
    }
}
