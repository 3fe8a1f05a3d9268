package io.lockstep.archivetools.profit;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.archivetools.history.ReplayIndex;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.Release;
import io.lockstep.events.Cursor;
import io.lockstep.events.pnl.PnlAttribution;
import io.lockstep.events.stream.StreamStart;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** The sums that {@code pnl} last computed for a log, in the user's cache directory. The file is gzip, whose checksum detects damage. */
record PnlCache(Path file) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param timeNs of the entry that ends at the position */
    record Sums(
            String release,
            String cell,
            long position,
            long timeNs,
            long firstNs,
            long lastNs,
            PnlAttribution.State state,
            Map<Long, List<PnlAttribution.Row>> rows) {
        StreamStart start() {
            return StreamStart.resume(cell, Cursor.endOf(position), timeNs);
        }
    }

    static PnlCache of(Path archive) {
        final int name = archive.toAbsolutePath().normalize().toString().hashCode();
        return new PnlCache(ReplayIndex.userDirectory().resolve(Integer.toHexString(name) + ".pnl"));
    }

    /** Null if the file is missing, damaged or from another release. */
    @Nullable
    Sums read() {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
            final Sums sums = JSON.readValue(in.readAllBytes(), Sums.class);
            return Release.VERSION.equals(sums.release) ? sums : null;
        } catch (IOException _) {
            return null;
        }
    }

    void write(Sums sums) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            JSON.writeValue(out, sums);
        }
        Files.createDirectories(file.getParent());
        DurableFiles.replace(file, bytes.toByteArray());
    }
}
