package io.lockstep.gatewayingress.record;

import com.typesafe.config.Config;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.file.RecordingFormat;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.secrets.Secrets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A recorder's settings; {@code ops/config/record.conf} says what each means.
 *
 * @param durationNs 0 is until it is told to stop
 */
public record RecordConfig(
        List<String> sources, List<InstrumentKey> symbols, Path to, long durationNs, LiveSettings live) {
    /** @throws RuntimeException that says what is wrong */
    public static RecordConfig load(@Nullable Path file, List<String> settings) {
        final Config config = ConfigFiles.load("record", file, settings);
        final List<String> sources = List.of(config.getString("source").strip().split("\\s*,\\s*", -1));
        final List<Exchange> exchanges =
                sources.stream().map(RecordConfig::exchange).distinct().toList();
        if (exchanges.size() < sources.size()) {
            throw new IllegalArgumentException("source must name each exchange once, but is " + sources
                    + ". Record other servers into another folder");
        }
        final List<InstrumentKey> symbols = RecordedSymbols.parse(config.getStringList("symbols"), exchanges);
        if (symbols.isEmpty()) {
            throw new IllegalArgumentException(
                    "no symbols to record: add, for example, --symbols BTCUSDT,spot:ETHUSDT");
        }
        return new RecordConfig(
                sources,
                symbols,
                Path.of(config.getString("to")),
                config.getDuration("for").toNanos(),
                LiveSettings.of(config.getConfig("live"), Secrets.of(config)));
    }

    List<InstrumentKey> symbolsOf(String source) {
        return symbols.stream()
                .filter(key -> exchange(source).venues().contains(key.venue()))
                .toList();
    }

    private static Exchange exchange(String source) {
        final Exchange exchange = LiveFeeds.exchange(source);
        if (exchange == null || writer(exchange).isEmpty()) {
            final String recordable = VenueRegistry.EXCHANGES.stream()
                    .filter(each -> writer(each).isPresent())
                    .map(each -> each.name() + ", " + each.name() + ":URL")
                    .collect(Collectors.joining(", "));
            throw new IllegalArgumentException(
                    "source must be " + recordable + " or http://HOST:PORT to be recorded, but is \"" + source + "\"");
        }
        return exchange;
    }

    static Optional<RecordingFormat.Writer> writer(Exchange exchange) {
        return Optional.ofNullable(FeedAdapter.of(exchange).recordingFormat()).map(RecordingFormat::writer);
    }
}
