package io.lockstep.gatewayingress.feed.binance;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedFilters;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.Symbols;
import io.lockstep.gatewayingress.feed.file.RecordingFormat;
import io.lockstep.gatewayingress.feed.file.RecordingName;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One file for each instrument and day, {@code <spot|usdm>_<symbol>_<day>[.dat].gz}, and the exchangeInfo responses in
 * {@code BINANCE.0.gz} and {@code BINANCE_FUTURES.0.gz}. Files called {@code .dat} have timestamps in microseconds.
 */
final class BinanceRecordingFormat implements RecordingFormat, RecordingFormat.Writer {
    private static final Pattern FRAMES =
            Pattern.compile("(spot|usdm)_([\\p{L}\\p{N}_&&[^\\p{Lu}]]+)_\\d{8}(\\.dat)?\\.gz");
    private static final Pattern RULES = Pattern.compile("BINANCE(_FUTURES)?\\.\\d+\\.gz");
    private static final List<Venue> VENUES = List.of(Venue.BINANCE_SPOT, Venue.BINANCE_USDM);
    private static final int STREAM_NAME = "{\"stream\":\"".length();

    @Override
    public boolean isFramesFile(String fileName) {
        return FRAMES.matcher(fileName).matches();
    }

    @Override
    public FrameSource openFrames(Path file) throws IOException {
        return BinanceRecording.open(file);
    }

    @Override
    public @Nullable RecordingName instrumentOf(String fileName) {
        final Matcher parts = FRAMES.matcher(fileName);
        if (!parts.matches()) {
            return null;
        }
        final Venue venue = parts.group(1).equals("spot") ? Venue.BINANCE_SPOT : Venue.BINANCE_USDM;
        return new RecordingName(venue, parts.group(2).toUpperCase(Locale.ROOT), parts.group(3) == null ? 1 : 1_000);
    }

    @Override
    public boolean isRulesFile(String fileName) {
        return RULES.matcher(fileName).matches();
    }

    @Override
    public List<String> rulesFiles() {
        return VENUES.stream().map(this::rulesFile).toList();
    }

    @Override
    public @Nullable Venue venueOfRulesUrl(String url) {
        return VENUES.stream()
                .filter(venue -> url.startsWith(rulesUrl(venue)))
                .findFirst()
                .orElse(null);
    }

    @Override
    public List<FeedInstrument> parseRules(Venue venue, byte[] body, int length, List<InstrumentKey> wanted)
            throws RulesException {
        final List<FeedInstrument> listed = ExchangeInfo.parse(venue, body, length, wanted);
        return venue == Venue.BINANCE_SPOT
                ? listed.stream()
                        .map(BinanceRecordingFormat::withoutMarketMaximum)
                        .toList()
                : listed;
    }

    /** Binance recalculates spot's largest market order as the market changes, so a recorded value does not last. */
    private static FeedInstrument withoutMarketMaximum(FeedInstrument instrument) {
        final FeedFilters all = instrument.filters();
        final FeedFilters.MarketOrders listed = all.marketOrders();
        final var market = new FeedFilters.MarketOrders(
                listed.minLots(), 0, listed.stepLots(), listed.hasMinNotional(), listed.hasMaxNotional());
        return instrument.withFilters(
                new FeedFilters(all.minPriceTicks(), all.maxPriceTicks(), market, all.sideBands(), all.caps()));
    }

    @Override
    public Map<Venue, byte[]> builtInRules() {
        return VENUES.stream().collect(Collectors.toMap(venue -> venue, BuiltInExchangeInfo::body));
    }

    @Override
    public Writer writer() {
        return this;
    }

    /** For {@code {"stream":"btcusdt@trade",…}}, it is btcusdt. */
    @Override
    public String symbol(byte[] frame) {
        int end = STREAM_NAME;
        while (end < frame.length && frame[end] != '@' && frame[end] != '"') {
            end++;
        }
        return end < frame.length && frame[end] == '@' && frame[2] == 's'
                ? new String(frame, STREAM_NAME, end - STREAM_NAME, StandardCharsets.UTF_8)
                : "";
    }

    @Override
    public String framesFile(Venue venue, String symbol, String day) {
        return Symbols.market(venue) + "_" + symbol.toLowerCase(Locale.ROOT) + "_" + day + ".gz";
    }

    @Override
    public String rulesFile(Venue venue) {
        return venue == Venue.BINANCE_SPOT ? "BINANCE.0.gz" : "BINANCE_FUTURES.0.gz";
    }

    @Override
    public String rulesUrl(Venue venue) {
        return venue == Venue.BINANCE_SPOT
                ? "https://api.binance.com/api/v3/exchangeInfo"
                : "https://fapi.binance.com/fapi/v1/exchangeInfo";
    }
}
