package io.lockstep.compatibility.instruments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.gatewayingress.feed.bybit.InstrumentsInfo;
import io.lockstep.gatewayingress.feed.okx.ExchangeInfo;
import io.lockstep.gatewayingress.feed.protocol.UnknownFields;
import io.lockstep.services.ExtremeInstrument;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.venue.FrontEnd;
import io.lockstep.venue.KnownInstruments;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** Every entry of an exchange's list trades, or is refused by name for a reason that the manual lists. */
@Tag("slow")
final class InstrumentSweepTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Each must appear in the manual's section on unsupported trading rules. */
    private static final List<String> REASONS = List.of(
            "has no",
            "has the contract type",
            "is settled in",
            "has contracts of",
            "not of",
            "is an inverse contract",
            "which the paper venue does not simulate",
            "INSTRUMENT_CLOSED",
            "DELISTING");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        BINANCE_SPOT | 5 traded
        BINANCE_USDM | 11 traded
        OKX_SPOT     | 3 traded, 1 traded within 10^15 lots, 1 traded within 92 billion coins
        OKX_SWAP     | 7 traded, 2 traded within 92 billion coins
        BYBIT_SPOT   | 3 traded, 1 traded within 92 billion coins, 1 traded within its maximum order
        BYBIT_LINEAR | 3 traded, 1 traded within its maximum order
        """)
    void shouldTradeTheExtremes(Venue venue, String outcomes) throws IOException {
        final String body = ExtremeInstrument.response(
                venue,
                ExtremeInstrument.of(venue).stream()
                        .map(ExtremeInstrument::entry)
                        .toList());

        assertThat(sweep(
                        venue,
                        body,
                        VirtualTime.START_NS,
                        entry -> ExtremeInstrument.named(venue, entry.symbol()).price()))
                .isEqualTo(outcomes);
    }

    /** @param marker text before the list, in a file that has more than the list */
    @ParameterizedTest
    @Tag("long")
    @CsvFileSource(resources = "lists.csv", delimiter = '|')
    void shouldTradeOrRefuseEveryEntryOfARealList(
            String file, @Nullable String marker, Venue venue, LocalDate day, String outcomes) throws IOException {
        final String folder = System.getenv().getOrDefault("LOCKSTEP_DATA", "");
        assumeTrue(!folder.isEmpty() && Files.exists(Path.of(folder, file)), "needs " + file + " in LOCKSTEP_DATA");
        final String text;
        try (InputStream raw = Files.newInputStream(Path.of(folder, file));
                InputStream in = file.endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        final String body = firstObject(marker == null ? text : text.substring(text.indexOf(marker)));
        final long startNs = day.atTime(1, 0).toEpochSecond(ZoneOffset.UTC) * VirtualTime.SECOND;

        assertThat(sweep(venue, body, startNs, ListedEntry::plausiblePrice)).isEqualTo(outcomes);
    }

    @Test
    void shouldListEveryReasonInTheManual() throws IOException {
        final String page = Files.readString(Path.of("../docs/reference/unreadable-data.md"));

        assertThat(page.substring(page.indexOf("## Trading rules"), page.indexOf("## A symbol is skipped")))
                .contains(REASONS);
    }

    private static String firstObject(String text) throws IOException {
        final String rest = text.substring(text.indexOf('{'));
        try (JsonParser parser = JSON.createParser(rest)) {
            parser.nextToken();
            parser.skipChildren();
            return rest.substring(0, (int) parser.currentLocation().getCharOffset());
        }
    }

    /** Returns the number of entries with each outcome. A failure is an outcome of its own, which names the instrument. */
    private String sweep(Venue venue, String body, long startNs, Function<ListedEntry, BigDecimal> prices)
            throws IOException {
        final List<ListedEntry> entries = new ArrayList<>();
        final List<InstrumentKey> keys = new ArrayList<>();
        final JsonNode root = JSON.readTree(body);
        for (final JsonNode each :
                root.at(root.has("symbols") ? "/symbols" : root.has("data") ? "/data" : "/result/list")) {
            entries.add(new ListedEntry(venue, each));
            keys.add(new InstrumentKey(keys.size(), venue, entries.getLast().symbol()));
        }
        final Refusals refusals = new Refusals();
        final List<String> outcomes = read(venue, body, keys, refusals).parallelStream()
                .map(rules -> {
                    final ListedEntry entry = entries.get(rules.instrumentId());
                    return KnownInstruments.problem(rules)
                            .map(problem -> reason(entry, problem))
                            .orElseGet(() -> trade(entry, rules.withId(0), startNs, prices.apply(entry)));
                })
                .collect(Collectors.toCollection(ArrayList::new));
        refusals.reasons().forEach((id, message) -> outcomes.add(reason(entries.get(id), message)));

        assertThat(outcomes).hasSameSizeAs(entries);
        final Map<String, Integer> counts = new TreeMap<>();
        outcomes.forEach(outcome -> counts.merge(outcome, 1, Integer::sum));
        return counts.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey())
                .collect(Collectors.joining(", "));
    }

    private static String reason(ListedEntry entry, String message) {
        assertThat(message).startsWith(entry.symbol() + " ");
        return REASONS.stream().filter(message::contains).findFirst().orElse(message);
    }

    private String trade(ListedEntry entry, FeedInstrument rules, long startNs, BigDecimal price) {
        try (SweepCell cell = new SweepCell(entry, rules, startNs, Files.createTempDirectory(directory, ""))) {
            assertNamed(entry);
            return new RoundTrips(cell, entry, price).run();
        } catch (IOException | RuntimeException | AssertionError e) {
            return "failure of " + entry.symbol() + " at " + price.toPlainString() + ": " + e;
        }
    }

    /** Commands and the paper venue's settings must be able to name the instrument. */
    private static void assertNamed(ListedEntry entry) {
        final InstrumentName typed = InstrumentName.parse(VenueRegistry.instrumentName(entry.venue(), entry.symbol()));
        assertThat(typed.matches(InstrumentName.of(entry.venue(), entry.symbol())))
                .isTrue();
        VenueRegistry.exchange(entry.venue())
                .find(FrontEnd.class)
                .ifPresent(frontEnd -> assertThat(
                                frontEnd.parseSymbols(List.of((entry.isSpot() ? "spot:" : "usdm:") + entry.symbol())))
                        .containsExactly(new InstrumentKey(0, entry.venue(), entry.symbol())));
    }

    static List<FeedInstrument> read(Venue venue, String body, List<InstrumentKey> keys, Refusals refusals)
            throws IOException {
        final byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        final byte[] lastPage = "{\"retCode\":0}".getBytes(StandardCharsets.UTF_8);
        return switch (venue) {
            case OKX_SPOT, OKX_SWAP, OKX_FUTURES -> ExchangeInfo.parse(venue, bytes, bytes.length, keys, refusals);
            case BYBIT_SPOT, BYBIT_LINEAR ->
                InstrumentsInfo.load(keys, (_, path) -> path.contains("cursor") ? lastPage : bytes, refusals);
            default ->
                io.lockstep.gatewayingress.feed.binance.ExchangeInfo.parse(
                        venue, bytes, bytes.length, keys, new UnknownFields(), refusals);
        };
    }
}
