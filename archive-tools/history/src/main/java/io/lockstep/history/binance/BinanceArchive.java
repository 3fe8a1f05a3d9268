package io.lockstep.history.binance;

import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.SeriesWriter;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.history.download.DownloadListener;
import io.lockstep.history.download.DownloadSource;
import io.lockstep.history.download.Http;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.text.TextOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The zip files of data.binance.vision. Each has a {@code .CHECKSUM} file in the format of {@code sha256sum}. */
final class BinanceArchive implements DownloadSource {
    private static final Pattern CHECKSUM = Pattern.compile("([0-9a-fA-F]{64})(\\s.*)?", Pattern.DOTALL);
    private static final long FIRST_MS = Instant.parse("2017-07-01T00:00:00Z").toEpochMilli();

    enum Period {
        MONTHLY,
        DAILY
    }

    /** One file is unusable, but the others may be sound. */
    private static final class BadFileException extends IOException {
        private static final long serialVersionUID = 1;

        private BadFileException(String message) {
            super(message);
        }
    }

    private final Http http;
    private final String baseUrl;
    private final Period period;

    BinanceArchive(Http http, String baseUrl, Period period) {
        this.http = http;
        this.baseUrl = baseUrl;
        this.period = period;
    }

    @Override
    public void fill(SeriesWriter writer, TimeRange gap, DownloadListener listener) throws IOException {
        final LongFunction<TimeRange> files = period == Period.MONTHLY ? TimeRange::month : TimeRange::day;
        final TimeRange published =
                new TimeRange(FIRST_MS, files.apply(http.clock().nowMs()).fromMs());
        for (final TimeRange range : gap.intersection(published).periods(files)) {
            if (!writer.coverage().gaps(range.intersection(gap)).isEmpty()) {
                try {
                    addFile(writer, range, listener);
                } catch (BadFileException e) {
                    listener.onWarning(e.getMessage() + ", so it was discarded in favour of other sources");
                }
            }
        }
    }

    /** Stores all of the file, also outside the gap, so that it is never downloaded twice. */
    private void addFile(SeriesWriter writer, TimeRange range, DownloadListener listener) throws IOException {
        final Series series = writer.series();
        final String name = fileName(series, range);
        final String url = folderUrl(series) + Http.encode(name);
        listener.onStep(name);
        final Http.Response checksum = http.get(url + ".CHECKSUM", () -> {});
        if (checksum.status() == HttpURLConnection.HTTP_NOT_FOUND) {
            return;
        }
        final Matcher expected = CHECKSUM.matcher(checksum.body());
        if (!checksum.isOk() || !expected.matches()) {
            throw new BadFileException(name + " has no checksum: " + checksum.describe());
        }
        final Path zip = writer.workFolder().resolve(name);
        if (download(url, zip, expected.group(1))) {
            final Interval interval = series.interval();
            final TextOptions options = TextOptions.NONE
                    .withMarket(series.symbol().market())
                    .withInterval(interval == null ? null : Duration.ofMillis(interval.ms()));
            try (EventSource source = MarketFiles.open(List.of(zip), options)) {
                writer.addPublished(range, source);
                source.remarks().forEach(listener::onWarning);
            } catch (FileSystemException e) {
                throw e;
            } catch (IOException e) {
                throw new BadFileException(name + " cannot be imported (" + MarketFiles.message(e) + ")");
            } finally {
                Files.delete(zip);
            }
        }
    }

    /** A mismatch is retried once from the start, because the resumed part may be of an earlier revision of the file. */
    private boolean download(String url, Path zip, String expected) throws IOException {
        String actual = "";
        for (int attempt = 0; attempt < 2; attempt++) {
            if (!http.download(url, zip)) {
                return false;
            }
            actual = sha256(zip);
            if (actual.equalsIgnoreCase(expected)) {
                return true;
            }
            Files.delete(zip);
        }
        throw new BadFileException(url + " has the SHA-256 checksum " + actual + " instead of " + expected);
    }

    private static String sha256(Path file) throws IOException {
        try (DigestInputStream in =
                new DigestInputStream(Files.newInputStream(file), MessageDigest.getInstance("SHA-256"))) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK lacks SHA-256", e);
        }
    }

    private String folderUrl(Series series) {
        return baseUrl + "/data/" + (series.isSpot() ? "spot/" : "futures/um/")
                + period.name().toLowerCase(Locale.ROOT) + "/" + type(series) + "/"
                + Http.encode(series.symbol().name()) + "/"
                + (series.interval() == null ? "" : series.interval() + "/");
    }

    private String fileName(Series series, TimeRange range) {
        final LocalDate date = TimeRange.date(range.fromMs());
        return series.symbol().name() + "-" + (series.interval() == null ? type(series) : series.interval()) + "-"
                + (period == Period.MONTHLY ? YearMonth.from(date) : date) + ".zip";
    }

    private static String type(Series series) {
        return switch (series.kind()) {
            case CANDLES -> "klines";
            case MARKS -> "markPriceKlines";
            case TRADES -> "aggTrades";
            case FUNDING -> "fundingRate";
        };
    }
}
