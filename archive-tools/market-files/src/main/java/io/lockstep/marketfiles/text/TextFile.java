package io.lockstep.marketfiles.text;

import com.github.luben.zstd.ZstdInputStream;
import io.lockstep.marketfiles.events.CountingStream;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** A table on disk or in a zip archive, in any supported format, compression and encoding. It is read as CSV in UTF-8. */
public final class TextFile {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int MAGIC_BYTES = 4;
    private static final int HEAD_BYTES = 512;
    private static final int GZIP = 0x1F8B;
    private static final int ZSTD = 0x28B52FFD;
    private static final String TRUNCATED = "the file is truncated: download or copy it again";

    private final Path path;

    /** The name in the zip archive; null outside one. */
    private final @Nullable String entry;

    private final byte[] head;
    private final Format format;

    private TextFile(Path path, @Nullable String entry) throws IOException {
        this.path = path;
        this.entry = entry;
        try (Content content = decoded()) {
            head = content.bytes().readNBytes(HEAD_BYTES);
        } catch (IOException e) {
            throw named(e);
        }
        format = Format.of(head);
    }

    /** The tables in a file: the file itself, or all entries of a zip archive except metadata. */
    public static List<TextFile> in(Path path) throws IOException {
        if (!isZip(path)) {
            return List.of(new TextFile(path, null));
        }
        final List<TextFile> files = new ArrayList<>();
        for (final String entry : entries(path)) {
            files.add(new TextFile(path, entry));
        }
        return files;
    }

    private static boolean isZip(Path path) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            final byte[] magic = in.readNBytes(MAGIC_BYTES);
            return magic.length == MAGIC_BYTES && magic[0] == 'P' && magic[1] == 'K' && magic[2] <= 5;
        }
    }

    private static List<String> entries(Path path) throws IOException {
        try (ZipFile zip = new ZipFile(path.toFile())) {
            if (zip.getEntry("[Content_Types].xml") != null) {
                throw new IOException(OtherFormats.SPREADSHEET);
            }
            return zip.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .filter(name -> !name.startsWith("__MACOSX") && !name.endsWith(".CHECKSUM"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw named(path.toString(), e);
        }
    }

    public Path path() {
        return path;
    }

    /** The file name, or the name of the entry in a zip archive. */
    public String name() {
        return entry == null ? String.valueOf(path.getFileName()) : entry;
    }

    Format format() {
        return format;
    }

    /** The first bytes after decompression, each as one character. */
    String head() {
        return new String(head, StandardCharsets.ISO_8859_1);
    }

    /** The file and a line or record in it, for messages. */
    String place(long line) {
        return this + ", " + format.place(line);
    }

    /** The table as CSV without a byte-order mark: in UTF-8, or unchanged if its encoding cannot be detected. */
    public InputStream open() throws IOException {
        return content().bytes();
    }

    /** The same with a measure of progress. */
    Content content() throws IOException {
        try {
            return switch (format) {
                case CSV -> decoded();
                case JSON -> openJson();
                case PARQUET -> {
                    final ParquetStream rows = new ParquetStream(seekablePath());
                    yield new Content(rows, rows::progress);
                }
                case FEATHER -> {
                    final FeatherStream rows = new FeatherStream(seekablePath());
                    yield new Content(rows, rows::progress);
                }
            };
        } catch (IOException e) {
            throw named(e);
        }
    }

    private Content openJson() throws IOException {
        final boolean isResponse;
        try (Content content = decoded()) {
            isResponse = JsonStream.isResponse(content.bytes());
        }
        final Content content = decoded();
        return content.through(new JsonStream(content.bytes(), isResponse));
    }

    /** Parquet and Feather files are read from their footer, which a compressed stream does not allow. */
    private Path seekablePath() throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            if (Format.of(in.readNBytes(HEAD_BYTES)) != format) {
                throw new IOException("a " + format + " file cannot be read inside an archive: extract it first");
            }
        }
        return path;
    }

    /** Adds this file's name to a read error. */
    IOException named(IOException e) {
        return named(toString(), e);
    }

    private static IOException named(String file, IOException e) {
        final String cause = String.valueOf(e.getMessage());
        return switch (e) {
            case FileSystemException named -> named;
            case MarketFileException named -> named;
            case EOFException _ -> new MarketFileException(file, TRUNCATED, e);
            case ZipException _ when cause.contains("END header") -> new MarketFileException(file, TRUNCATED, e);
            case ZipException _ ->
                new MarketFileException(file, "the archive is corrupt (" + cause + "): download or copy it again", e);
            default -> new MarketFileException(file, cause, e);
        };
    }

    private Content decoded() throws IOException {
        final Content stored = stored();
        try {
            final BufferedInputStream in = new BufferedInputStream(decompressed(stored.bytes()), BUFFER_BYTES);
            final byte[] magic = peek(in);
            final Charset charset = charset(magic);
            if (!charset.equals(StandardCharsets.UTF_8)) {
                return stored.through(new DecodedStream(in, charset));
            }
            in.skipNBytes(magic.length > 2 && magic[0] == (byte) 0xEF && magic[1] == (byte) 0xBB ? 3 : 0);
            return stored.through(in);
        } catch (IOException e) {
            stored.close();
            throw e;
        }
    }

    private Content stored() throws IOException {
        if (entry == null) {
            final long size = Files.size(path);
            final CountingStream in = new CountingStream(Files.newInputStream(path), size);
            return new Content(in, in::progress);
        }
        final ZipFile zip = new ZipFile(path.toFile());
        final ZipEntry found = zip.getEntry(entry);
        final CountingStream in = new CountingStream(zip.getInputStream(found), found.getSize()) {
            @Override
            public void close() throws IOException {
                zip.close();
            }
        };
        return new Content(in, in::progress);
    }

    private static InputStream decompressed(InputStream stored) throws IOException {
        final BufferedInputStream in = new BufferedInputStream(stored, BUFFER_BYTES);
        final int magic = ByteBuffer.wrap(Arrays.copyOf(peek(in), MAGIC_BYTES)).getInt();
        if (magic == ZSTD) {
            return new ZstdInputStream(in);
        }
        return magic >>> 16 == GZIP ? new GZIPInputStream(in, BUFFER_BYTES) : in;
    }

    private static byte[] peek(BufferedInputStream in) throws IOException {
        in.mark(MAGIC_BYTES);
        final byte[] magic = in.readNBytes(MAGIC_BYTES);
        in.reset();
        return magic;
    }

    /** Detects UTF-16 by its byte-order mark, or by the zero byte of a first character in ASCII. */
    private static Charset charset(byte[] magic) {
        if (magic.length < 2) {
            return StandardCharsets.UTF_8;
        }
        if ((magic[0] == (byte) 0xFF && magic[1] == (byte) 0xFE) || (magic[1] == 0 && magic[0] != 0)) {
            return StandardCharsets.UTF_16LE;
        }
        if ((magic[0] == (byte) 0xFE && magic[1] == (byte) 0xFF) || (magic[0] == 0 && magic[1] != 0)) {
            return StandardCharsets.UTF_16BE;
        }
        return StandardCharsets.UTF_8;
    }

    @Override
    public String toString() {
        return entry == null ? path.toString() : path + " (" + entry + ")";
    }
}
