package io.lockstep.cell.account;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.GatewayConfig.Environment;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What was found out about an account: facts by name, and what is wrong. For people and for scripts. */
final class AccountReport {
    private final int accountId;
    private final Venue venue;
    private final Environment environment;

    /** A value is a text, or a list of such maps. */
    private final Map<String, Object> facts = new LinkedHashMap<>();

    private final List<String> warnings = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    AccountReport(int accountId, Venue venue, Environment environment) {
        this.accountId = accountId;
        this.venue = venue;
        this.environment = environment;
    }

    void fact(String name, Object value) {
        facts.put(name, value.toString());
    }

    /** One more of a kind: an instrument, a balance. */
    void entry(String list, Map<String, String> entry) {
        entries(list).add(entry);
    }

    @SuppressWarnings("unchecked") // nothing else is put there
    private List<Map<String, String>> entries(String list) {
        return (List<Map<String, String>>) facts.computeIfAbsent(list, _ -> new ArrayList<Map<String, String>>());
    }

    /** Nothing that keeps the cell from trading. */
    void warning(String what) {
        warnings.add(what);
    }

    void problem(String what) {
        problems.add(what);
    }

    BigDecimal available(String asset) {
        return entries("balances").stream()
                .filter(each -> asset.equals(each.get("asset")))
                .map(each -> new BigDecimal(each.getOrDefault("available", "0")))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    boolean isGood() {
        return problems.isEmpty();
    }

    List<String> problems() {
        return List.copyOf(problems);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    static String text(List<AccountReport> reports) {
        final StringBuilder text = new StringBuilder();
        reports.forEach(report -> report.append(text));
        return text.toString();
    }

    private void append(StringBuilder text) {
        text.append(String.format("account %d: %s, %s%n", accountId, venue, environment));
        facts.forEach((name, value) -> {
            if (value instanceof List<?>) {
                text.append("  ").append(name).append(System.lineSeparator());
                entries(name)
                        .forEach(
                                entry -> text.append("    ").append(line(entry)).append(System.lineSeparator()));
            } else {
                text.append(String.format("  %-18s %s%n", name, value));
            }
        });
        warnings.forEach(warning -> text.append(String.format("  WARNING  %s%n", warning)));
        problems.forEach(problem -> text.append(String.format("  PROBLEM  %s%n", problem)));
        text.append(problems.isEmpty() ? "  The cell can trade here." : "  The cell cannot trade here.")
                .append(System.lineSeparator());
    }

    /** The first value names it. */
    private static String line(Map<String, String> entry) {
        final StringBuilder line = new StringBuilder();
        entry.forEach((name, value) -> {
            if (line.isEmpty()) {
                line.append(String.format("%-10s", value));
            } else if (!value.isEmpty()) {
                line.append("  ").append(name).append(' ').append(value);
            }
        });
        return line.toString();
    }

    static String json(List<AccountReport> reports) {
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.writeStartObject();
            json.writeArrayFieldStart("accounts");
            for (final AccountReport report : reports) {
                report.write(json);
            }
            json.writeEndArray();
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text + System.lineSeparator();
    }

    private void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeNumberField("id", accountId);
        json.writeStringField("venue", venue.name());
        json.writeStringField("environment", environment.name());
        json.writeBooleanField("canTrade", isGood());
        for (final Map.Entry<String, Object> fact : facts.entrySet()) {
            if (fact.getValue() instanceof List<?>) {
                json.writeArrayFieldStart(camelCase(fact.getKey()));
                for (final Map<String, String> entry : entries(fact.getKey())) {
                    json.writeStartObject();
                    for (final Map.Entry<String, String> value : entry.entrySet()) {
                        json.writeStringField(camelCase(value.getKey()), value.getValue());
                    }
                    json.writeEndObject();
                }
                json.writeEndArray();
            } else {
                json.writeStringField(camelCase(fact.getKey()), fact.getValue().toString());
            }
        }
        writeTexts(json, "warnings", warnings);
        writeTexts(json, "problems", problems);
        json.writeEndObject();
    }

    private static void writeTexts(JsonGenerator json, String name, List<String> texts) throws IOException {
        json.writeArrayFieldStart(name);
        for (final String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }

    /** "least order" is leastOrder. */
    private static String camelCase(String words) {
        final StringBuilder name = new StringBuilder();
        boolean isStart = false;
        for (int i = 0; i < words.length(); i++) {
            final char c = words.charAt(i);
            if (c == ' ') {
                isStart = true;
            } else {
                name.append(isStart ? Character.toUpperCase(c) : c);
                isStart = false;
            }
        }
        return name.toString();
    }
}
