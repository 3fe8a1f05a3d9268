package io.lockstep.marketfiles.packed;

import io.lockstep.marketfiles.events.CountingStream;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.events.SourceListing;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A file in the compact form: {@code mark, version, first time, instruments}, and then blocks. */
public final class PackedFile implements MarketFile {
    /** The usual end of its name. */
    public static final String SUFFIX = ".market";

    static final String REMEDY = "convert the original files again";

    private static final long MARK = 0x4C4F434B4D4B5430L;
    /** Adds a {@link SourceListing} to each instrument. A file that needs none keeps version 1, which earlier releases read. */
    private static final int LISTING_VERSION = 2;

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int INSTRUMENTS_MAX = 1 << 20;

    private final Path path;
    private final int version;
    private final long firstTimeNs;
    private final List<SourceInstrument> instruments;

    private PackedFile(Path path, int version, long firstTimeNs, List<SourceInstrument> instruments) {
        this.path = path;
        this.version = version;
        this.firstTimeNs = firstTimeNs;
        this.instruments = instruments;
    }

    /** Whether a file has this form, whatever its name. */
    public static boolean isPacked(Path path) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            final byte[] mark = in.readNBytes(Long.BYTES);
            return mark.length == Long.BYTES && ByteBuffer.wrap(mark).getLong() == MARK;
        }
    }

    /** @throws IOException if it is damaged, or made by a later version */
    public static PackedFile find(Path path) throws IOException {
        try (DataInputStream in = buffered(Files.newInputStream(path))) {
            return readHead(path, in);
        } catch (EOFException e) {
            throw new IOException(path + ": the file is truncated: " + REMEDY, e);
        }
    }

    private static DataInputStream buffered(InputStream in) {
        return new DataInputStream(new BufferedInputStream(in, BUFFER_BYTES));
    }

    private static PackedFile readHead(Path path, DataInputStream in) throws IOException {
        if (in.readLong() != MARK) {
            throw new IOException(path + " is not a " + SUFFIX + " file: create one with lockstep data convert");
        }
        final int version = in.readInt();
        if (version < 1 || version > LISTING_VERSION) {
            throw new IOException(path + " has format version " + version + ", but this release reads versions up to "
                    + LISTING_VERSION + ": " + REMEDY);
        }
        final long firstTimeNs = in.readLong();
        final int count = in.readInt();
        if (count < 0 || count > INSTRUMENTS_MAX) {
            throw new IOException(path + ": the file is corrupt: " + REMEDY);
        }
        final List<SourceInstrument> instruments = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            instruments.add(readInstrument(path, in)
                    .listed(version < LISTING_VERSION ? SourceListing.UNKNOWN : readListing(path, in)));
        }
        return new PackedFile(path, version, firstTimeNs, List.copyOf(instruments));
    }

    private static SourceListing readListing(Path path, DataInputStream in) throws IOException {
        final SourceListing listing = new SourceListing(in.readUTF(), in.readUTF(), in.readLong(), in.readLong());
        if (listing.contractUnits() < 0 || listing.fundingIntervalNs() < 0) {
            throw new IOException(path + ": the file is corrupt: " + REMEDY);
        }
        return listing;
    }

    /** Adds the values that the header lacks. */
    public PackedFile listed(SourceListing more) {
        return new PackedFile(
                path,
                version,
                firstTimeNs,
                instruments.stream().map(each -> each.listed(more)).toList());
    }

    private static SourceInstrument readInstrument(Path path, DataInputStream in) throws IOException {
        try {
            return new SourceInstrument(in.readUTF(), Market.valueOf(in.readUTF()), in.readByte(), in.readByte());
        } catch (IllegalArgumentException e) {
            throw new IOException(path + ": the file is corrupt: " + REMEDY, e);
        }
    }

    /**
     * Writes all that a source tells from now on.
     *
     * @param observer is shown each event
     * @return how many there were
     */
    public static long write(EventSource source, Path path, Consumer<MarketEvent> observer) throws IOException {
        final boolean hasEvents = source.next();
        final boolean hasListings =
                source.instruments().stream().anyMatch(each -> !each.listing().equals(SourceListing.UNKNOWN));
        try (OutputStream file = Files.newOutputStream(path);
                DataOutputStream out = new DataOutputStream(new BufferedOutputStream(file, BUFFER_BYTES))) {
            out.writeLong(MARK);
            out.writeInt(hasListings ? LISTING_VERSION : 1);
            out.writeLong(hasEvents ? source.timeNs() : Long.MAX_VALUE);
            out.writeInt(source.instruments().size());
            for (final SourceInstrument instrument : source.instruments()) {
                out.writeUTF(instrument.symbol());
                out.writeUTF(instrument.market().name());
                out.writeByte(instrument.priceExponent());
                out.writeByte(instrument.quantityExponent());
                if (hasListings) {
                    out.writeUTF(instrument.exchange());
                    out.writeUTF(instrument.quoteAsset());
                    out.writeLong(instrument.contractUnits());
                    out.writeLong(instrument.fundingIntervalNs());
                }
            }
            if (!hasEvents) {
                new BlockOutput(out, 0).finish();
                return 0;
            }
            return writeEvents(source, out, observer);
        }
    }

    private static long writeEvents(EventSource source, OutputStream out, Consumer<MarketEvent> observer)
            throws IOException {
        final BlockOutput blocks = new BlockOutput(out, source.instruments().size());
        long events = 0;
        do {
            blocks.write(source.event());
            observer.accept(source.event());
            events++;
        } while (source.next());
        blocks.finish();
        return events;
    }

    @Override
    public List<SourceInstrument> instruments() {
        return instruments;
    }

    @Override
    public List<String> description() {
        return List.of("Lockstep's binary format, version " + version);
    }

    @Override
    public long firstTimeNs() {
        return firstTimeNs;
    }

    @Override
    public EventSource open(List<SourceInstrument> all, List<Integer> numbers) throws IOException {
        final CountingStream bytes = new CountingStream(Files.newInputStream(path), Files.size(path));
        final DataInputStream in = buffered(bytes);
        readHead(path, in);
        return new PackedSource(
                path, new BlockInput(in, instruments.size()), bytes::progress, instruments, all, numbers);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
