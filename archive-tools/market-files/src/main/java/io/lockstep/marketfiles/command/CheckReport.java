package io.lockstep.marketfiles.command;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.codecs.venue.InstrumentSpec;
import io.lockstep.marketfiles.check.Check;
import io.lockstep.marketfiles.check.Finding;
import io.lockstep.marketfiles.check.Series;
import io.lockstep.marketfiles.events.EventText;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.events.SourceListing;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** What a check has found in a file: for people, and for scripts. */
final class CheckReport {
    private static final JsonFactory JSON = new JsonFactory();

    private CheckReport() {}

    static String text(MarketFile file, Check check) {
        final StringBuilder text = new StringBuilder(file.toString()).append('\n');
        if (check.series().isEmpty()) {
            text.append("  no events\n");
        }
        for (final Series series : check.series()) {
            text.append(String.format(
                    Locale.ROOT,
                    "  %,d %s of %s%s, %s to %s%n",
                    series.count(),
                    series.kind(),
                    series.instrument().symbol(),
                    series.instrument().market() == Market.UNKNOWN
                            ? ""
                            : " (" + series.instrument().market().name().toLowerCase(Locale.ROOT) + ")",
                    EventText.time(series.firstNs()),
                    EventText.time(series.lastNs())));
        }
        add(
                text,
                "listing",
                file.instruments().stream()
                        .filter(each -> !each.listing().equals(SourceListing.UNKNOWN))
                        .map(CheckReport::listing)
                        .toList());
        add(text, "detected layout", file.description());
        add(text, "first events", check.firstEvents());
        add(text, "warnings", check.findings().stream().map(Finding::text).toList());
        return text.toString();
    }

    private static String listing(SourceInstrument instrument) {
        final InstrumentSpec spec = instrument.spec();
        return spec.symbol() + ": " + spec.coin() + (spec.exchange().isEmpty() ? "" : " at " + spec.exchange())
                + (instrument.contractUnits() == 0 || instrument.market() == Market.SPOT
                        ? ""
                        : ", " + spec.amount(BigDecimal.ONE).toPlainString() + " " + spec.amountAsset()
                                + " per contract")
                + (spec.fundingIntervalNs() == 0
                        ? ""
                        : ", funding every " + EventText.length(spec.fundingIntervalNs()));
    }

    private static void add(StringBuilder text, String title, List<String> lines) {
        if (!lines.isEmpty()) {
            text.append("  ").append(title).append('\n');
            lines.forEach(line -> text.append("    ").append(line).append('\n'));
        }
    }

    static String json(MarketFile file, Check check) throws IOException {
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            json.writeStartObject();
            json.writeStringField("file", file.toString());
            json.writeArrayFieldStart("series");
            for (final Series series : check.series()) {
                write(json, series);
            }
            json.writeEndArray();
            write(json, "understoodAs", file.description());
            write(json, "firstEvents", check.firstEvents());
            json.writeArrayFieldStart("findings");
            for (final Finding finding : check.findings()) {
                json.writeStartObject();
                json.writeStringField("kind", finding.oddity().name());
                json.writeNumberField("count", finding.count());
                json.writeStringField("text", finding.text());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        return text.toString();
    }

    private static void write(JsonGenerator json, Series series) throws IOException {
        json.writeStartObject();
        json.writeStringField("symbol", series.instrument().symbol());
        json.writeStringField("market", series.instrument().market().name());
        json.writeStringField("kind", series.kind());
        json.writeNumberField("events", series.count());
        json.writeStringField("first", EventText.time(series.firstNs()));
        json.writeStringField("last", EventText.time(series.lastNs()));
        if (series.intervalNs() > 0) {
            json.writeStringField(
                    "interval", Duration.ofNanos(series.intervalNs()).toString());
        }
        final InstrumentSpec spec = series.instrument().spec();
        if (!spec.exchange().isEmpty()) {
            json.writeStringField("exchange", spec.exchange());
        }
        if (series.instrument().contractUnits() > 0) {
            json.writeStringField("contractSize", spec.contractSize().toPlainString());
        }
        if (spec.fundingIntervalNs() > 0) {
            json.writeStringField(
                    "fundingInterval",
                    Duration.ofNanos(spec.fundingIntervalNs()).toString());
        }
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, String name, List<String> texts) throws IOException {
        json.writeArrayFieldStart(name);
        for (final String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }
}
