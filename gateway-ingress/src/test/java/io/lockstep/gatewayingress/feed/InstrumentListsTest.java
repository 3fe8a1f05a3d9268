package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.bybit.InstrumentsInfo;
import io.lockstep.gatewayingress.feed.okx.ExchangeInfo;
import io.lockstep.gatewayingress.feed.protocol.UnknownFields;
import io.lockstep.services.ExtremeInstrument;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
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
            "'0.0000000000000000000001'",
            "9".repeat(2_000),
            "'" + "9".repeat(20_000) + "'",
            "[".repeat(2_000) + "]".repeat(2_000),
            "{'a':".repeat(50) + 1 + "}".repeat(50));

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
            assertThat(found).as(entry).allMatch(each -> each.terms().status() == InstrumentStatus.TRADING);
            assertThat(refusals.reasons().keySet())
                    .as(entry)
                    .isEqualTo(
                            found.size() == 2 && (!DAMAGE.contains(entry) || entry.startsWith("{"))
                                    ? Set.of(1)
                                    : Set.of());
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

    @ParameterizedTest
    @CsvSource({
        "1000NEIROCTO, 1000NEIROCTO",
        "1000000BABYDOGE, 1MBABYDOGE",
        "我踏马来了, 我踏马84F",
        "1000NEIROCTOS, 1000NEIRO845"
    })
    void shouldAbbreviateALongBaseAssetOnlyForADerivative(String asset, String inLog) throws IOException {
        final String field = "'baseCoin':'" + asset + "'";
        final String perpetual = entry(Venue.BYBIT_LINEAR, "B").replace("'baseCoin':'B'", field);
        assertThat(LogNames.baseAsset(readBetween(Venue.BYBIT_LINEAR, perpetual).get(1)))
                .isEqualTo(inLog);

        readBetween(Venue.BYBIT_SPOT, entry(Venue.BYBIT_SPOT, "B").replace("'baseCoin':'B'", field));
        assertThat(refusals.reasons().values())
                .hasSize(asset.equals(inLog) ? 0 : 1)
                .allMatch(reason -> reason.contains("has a name that is too long"));
    }

    @ParameterizedTest
    @CsvSource({"OKX_SWAP, 3000000", "OKX_SPOT, 0"})
    void shouldReadTheLargestMarketOrderWhereItCountsContracts(Venue venue, long lots) throws IOException {
        final String entry = entry(venue, "B").replace("'state'", "'maxMktSz':'30000','state'");

        assertThat(readBetween(venue, entry).get(1).filters().marketOrders().maxLots())
                .isEqualTo(lots);
    }

    @Test
    void shouldApplyAContractsMultiplier() throws IOException {
        final String entry = entry(Venue.OKX_SWAP, "B").replace("'ctMult':'1'", "'ctMult':'100000'");

        assertThat(readBetween(Venue.OKX_SWAP, entry).get(1).terms().contractUnits())
                .isEqualTo(1_000 * FeedTerms.AMOUNTS);
    }
}
