package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.bybit.InstrumentsInfo;
import io.lockstep.gatewayingress.feed.okx.ExchangeInfo;
import io.lockstep.gatewayingress.feed.protocol.UnknownFields;
import io.lockstep.services.ExtremeInstrument;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each entry of an exchange's list is read or refused by name, whatever the other entries contain. */
final class InstrumentListsTest {
    private static final Pattern FIELD = Pattern.compile("'\\w+':('[^']*'|\\d+|\\{[^{}]*}|\\[.*])");
    private static final Pattern NAME = Pattern.compile("'\\w+':");
    private static final List<String> DAMAGE = List.of(
            "null",
            "true",
            "''",
            "'x'",
            "'0'",
            "'-1'",
            "'1e400'",
            "-1",
            "0.5",
            "[]",
            "[1,[{}]]",
            "{}",
            "{'list':[1]}",
            "'9000000000000000000'",
            "9000000000000000000",
            "'99999999999999999999999'",
            "'0.0000000000000000000001'");

    private final Refusals refusals = new Refusals();

    private static String entry(Venue venue, String coin) {
        final ExtremeInstrument bitcoin = ExtremeInstrument.of(venue).getFirst();
        return bitcoin.entry()
                .replace(bitcoin.symbol(), coin + "USDT")
                .replace("BTC", coin)
                .replace('"', '\'');
    }

    private List<FeedInstrument> read(Venue venue, String body, List<String> symbols) throws IOException {
        final List<InstrumentKey> keys = new ArrayList<>();
        symbols.forEach(symbol -> keys.add(new InstrumentKey(keys.size(), venue, symbol)));
        final byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        final byte[] lastPage = "{\"retCode\":0}".getBytes(StandardCharsets.UTF_8);
        final List<FeedInstrument> found = switch (venue) {
            case OKX_SPOT, OKX_SWAP, OKX_FUTURES -> ExchangeInfo.parse(venue, bytes, bytes.length, keys, refusals);
            case BYBIT_SPOT, BYBIT_LINEAR ->
                InstrumentsInfo.load(keys, (_, path) -> path.contains("cursor") ? lastPage : bytes, refusals);
            default ->
                io.lockstep.gatewayingress.feed.binance.ExchangeInfo.parse(
                        venue, bytes, bytes.length, keys, new UnknownFields(), refusals);
        };
        assertThat(found).map(Units::withRoomIn).doesNotContainNull();
        refusals.reasons().forEach((id, reason) -> assertThat(reason).startsWith(symbols.get(id) + " "));
        return found;
    }

    /** Reads an entry of the coin B between two good ones. */
    private List<FeedInstrument> readBetween(Venue venue, String entry) throws IOException {
        final String body = ExtremeInstrument.response(venue, List.of(entry(venue, "A"), entry, entry(venue, "C")));
        return read(venue, body.replace('\'', '"'), List.of("AUSDT", "BUSDT", "CUSDT"));
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "BINANCE_USDM", "OKX_SPOT", "OKX_SWAP", "BYBIT_SPOT", "BYBIT_LINEAR"})
    void shouldReadTheOthersWhicheverFieldOfOneEntryIsDamaged(Venue venue) throws IOException {
        final String good = entry(venue, "B");
        final List<FeedInstrument> all = readBetween(venue, good);
        assertThat(all).hasSize(3);

        final List<String> damaged = new ArrayList<>(DAMAGE);
        for (final MatchResult name : NAME.matcher(good).results().toList()) {
            final var field = FIELD.matcher(good);
            assertThat(field.find(name.start())).isTrue();
            damaged.add(good.substring(0, name.start()) + "'other':" + good.substring(name.end()));
            DAMAGE.forEach(value -> damaged.add(good.substring(0, name.end()) + value + good.substring(field.end())));
        }
        for (final String entry : damaged) {
            final List<FeedInstrument> found = readBetween(venue, entry);
            assertThat(found).as(entry).startsWith(all.getFirst()).endsWith(all.getLast());
            assertThat(refusals.reasons().keySet())
                    .as(entry)
                    .isEqualTo(
                            found.size() == 2 && entry.matches(".*'(symbol|instId)':'BUSDT'.*") ? Set.of(1) : Set.of());
        }
    }

    @ParameterizedTest
    @MethodSource("io.lockstep.services.ExtremeInstrument#all")
    void shouldReadTheExtremes(ExtremeInstrument extreme) throws IOException {
        final String body = ExtremeInstrument.response(extreme.venue(), List.of(extreme.entry()));
        final FeedInstrument read = Units.withRoomIn(
                read(extreme.venue(), body, List.of(extreme.symbol())).getFirst());

        assertThat(BigDecimal.valueOf(read.terms().contractUnits(), 8)).isEqualByComparingTo(extreme.contractSize());
        assertThat(BigDecimal.valueOf(read.priceStepTicks(), -read.priceExponent()))
                .isEqualByComparingTo(extreme.tick());
        assertThat(BigDecimal.valueOf(read.quantityStepLots(), -read.quantityExponent()))
                .isEqualByComparingTo(extreme.step());
    }

    @Test
    void shouldApplyAContractsMultiplier() throws IOException {
        final String entry = entry(Venue.OKX_SWAP, "B").replace("'ctMult':'1'", "'ctMult':'100000'");

        assertThat(readBetween(Venue.OKX_SWAP, entry).get(1).terms().contractUnits())
                .isEqualTo(1_000 * FeedTerms.AMOUNTS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        captured/binance-usdm-exchange-info.json.gz              | BINANCE_USDM | ''           |  845 | 0
        captured/bybit-instruments-linear.json.gz                | BYBIT_LINEAR | ''           |  476 | 24
        captured/bybit-instruments-spot.json.gz                  | BYBIT_SPOT   | ''           |  599 | 0
        captured/okx-demo-instruments-swap.json.gz               | OKX_SWAP     | ''           |  160 | 10
        recordings/other-venues/BINANCE.0.gz                     | BINANCE_SPOT | exchangeInfo | 1695 | 0
        recordings/other-venues/BINANCE_FUTURES.0.gz             | BINANCE_USDM | exchangeInfo |  122 | 0
        recordings/other-venues/OKX.0.gz                         | OKX_SPOT     | =SPOT        |  513 | 0
        recordings/other-venues/OKX.0.gz                         | OKX_SWAP     | =SWAP        |  166 | 0
        recordings/other-venues/OKX.0.gz                         | OKX_FUTURES  | =FUTURES     |  104 | 0
        fixtures/nautilus/okx/http_get_instruments_spot.json     | OKX_SPOT     | ''           |    5 | 0
        fixtures/nautilus/okx/http_get_instruments_swap.json     | OKX_SWAP     | ''           |    3 | 0
        fixtures/nautilus/bybit/http_get_instruments_spot.json   | BYBIT_SPOT   | ''           |    2 | 0
        fixtures/nautilus/bybit/http_get_instruments_linear.json | BYBIT_LINEAR | ''           |    2 | 0
        """)
    void shouldReadOrRefuseEveryEntryOfARealList(String file, Venue venue, String request, int accepted, int refused)
            throws IOException {
        final String text;
        try (InputStream raw = Files.newInputStream(TestData.file(file));
                InputStream in = file.endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        final int start = text.indexOf('{', text.indexOf(request));
        final String body = request.isEmpty() ? text : text.substring(start, text.indexOf('\n', start));
        final List<String> symbols = Pattern.compile("\"(?:symbol|instId)\": ?\"([^\"]+)\"")
                .matcher(body)
                .results()
                .map(each -> each.group(1))
                .toList();

        assertThat(read(venue, body, symbols)).hasSize(accepted);
        assertThat(refusals.reasons().values())
                .hasSize(refused)
                .allMatch(reason ->
                        reason.matches(".*(type LinearFutures|has no ctType|has contracts of|is settled in).*"));
    }
}
