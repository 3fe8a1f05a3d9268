package io.lockstep.marketfiles;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.FundingSchedule;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.events.SourceListing;
import io.lockstep.marketfiles.packed.PackedFile;
import io.lockstep.marketfiles.text.DataExchanges;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Completes a packed file's listing from its place, above all in the history cache: {@code VENUE/MARKET/SYMBOL/KIND/FILE}. */
public final class CacheFolder {
    /** The text file in a symbol's folder that holds the amount of the base asset in one contract. */
    public static final String CONTRACT_SIZE = "contract-size";

    private static final Pattern LAYOUT = Pattern.compile(
            ".*/([a-z0-9-]+)/(?:spot|linear)/[^/]+/(funding|trades|(?:candles|marks)-\\w+)/[-0-9]+\\.market");

    private CacheFolder() {}

    static PackedFile describe(PackedFile file, Path path) throws IOException {
        final Path absolute = path.toAbsolutePath().normalize();
        final Matcher layout = LAYOUT.matcher(absolute.toString().replace('\\', '/'));
        if (!layout.matches() || file.instruments().size() != 1) {
            return file.listed(new SourceListing(DataExchanges.ofPath(path), "", 0, 0));
        }
        return file.listed(new SourceListing(
                layout.group(1),
                "",
                contractUnits(Objects.requireNonNull(absolute.getParent()).resolveSibling(CONTRACT_SIZE)),
                layout.group(2).equals("funding") ? fundingIntervalNs(file) : 0));
    }

    private static long contractUnits(Path file) throws IOException {
        if (!Files.exists(file)) {
            return 0;
        }
        final String size = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        if (!size.matches("\\d{1,10}(\\.\\d{1,8})?")) {
            throw new IOException(file + " must hold a contract size such as 0.01: correct or delete it");
        }
        return new BigDecimal(size)
                .movePointLeft(SourceInstrument.USUAL_EXPONENT)
                .longValueExact();
    }

    private static long fundingIntervalNs(PackedFile file) throws IOException {
        final FundingSchedule schedule = new FundingSchedule();
        try (EventSource payments = file.open(file.instruments(), List.of(0))) {
            while (payments.next()) {
                schedule.add(payments.timeNs(), 0);
            }
        }
        return schedule.intervalNs();
    }
}
