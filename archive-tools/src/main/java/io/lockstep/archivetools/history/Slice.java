package io.lockstep.archivetools.history;

import io.lockstep.archivetools.log.LogReader;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.archivetools.log.SegmentFiles.Segment;
import io.lockstep.codecs.Release;
import io.lockstep.codecs.WireJournalLayout;
import io.lockstep.codecs.segment.SegmentFile;
import io.lockstep.codecs.segment.SegmentNames;
import io.lockstep.strategies.Quarantines;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A part of a member's log in one file, with all that it takes to replay it elsewhere: the snapshot before it, the strategies' jars,
 * the quarantines and the wire journals. None of these holds a secret.
 */
public final class Slice {
    private static final String ABOUT = "about.txt";
    private static final int HEADER = 32;
    private static final int BLOCK = 1 << 16;

    private final ZipOutputStream zip;

    private Slice(ZipOutputStream zip) {
        this.zip = zip;
    }

    /**
     * Writes one; nothing is left of it where that fails.
     *
     * @param from what happened behind this position can be replayed
     * @param to up to this one
     * @param gateways directories whose wire journals belong to it
     */
    public static void save(History history, long from, long to, List<Path> gateways, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file);
                ZipOutputStream zip = new ZipOutputStream(out)) {
            new Slice(zip).write(history, from, to, gateways);
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private void write(History history, long from, long until, List<Path> gateways) throws IOException {
        final List<Segment> log = SegmentFiles.find(history.archive());
        final Snapshot snapshot = history.snapshot(Math.max(from, log.getFirst().begin() + Snapshot.REQUEST_LENGTH));
        final long position = snapshot == null ? 0 : snapshot.position();
        final long begin = snapshot == null ? 0 : position - Snapshot.REQUEST_LENGTH;
        final LogReader reader = LogReader.behind(position, log, false);
        final long to = entryEnd(reader, until);
        text(ABOUT, Release.NAME + "\nlog from position " + position + " to " + to + "\n");
        text("node-0/archive/" + SegmentNames.BEGIN, Long.toString(begin));
        for (final Segment segment : log) {
            if (segment.position() < to && segment.position() + SegmentFile.lengthOf(segment.file()) > begin) {
                segment("node-0/archive/", segment, begin, to);
            }
        }
        for (final Segment segment : snapshot == null ? List.<Segment>of() : snapshot.recording()) {
            segment("node-0/archive/", segment, 0, Long.MAX_VALUE);
        }
        folder("node-0/strategies/", history.archive().resolveSibling("strategies"), "*.jar");
        folder("node-0/" + Quarantines.FOLDER + "/", history.archive().resolveSibling(Quarantines.FOLDER), "*");
        for (final Path gateway : gateways) {
            folder(
                    gateway.getFileName() + "/" + WireJournalLayout.DIRECTORY + "/",
                    gateway.resolve(WireJournalLayout.DIRECTORY),
                    "*.rec");
        }
    }

    /** A capsule that ended within an entry would look damaged. */
    private static long entryEnd(LogReader reader, long position) throws IOException {
        reader.read(position, (_, _, _, _, _) -> {});
        return reader.position();
    }

    private void text(String name, String text) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(text.getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
    }

    private void folder(String name, Path folder, String files) throws IOException {
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, files)) {
                for (final Path file : found) {
                    zip.putNextEntry(new ZipEntry(name + file.getFileName()));
                    Files.copy(file, zip);
                    zip.closeEntry();
                }
            }
        }
    }

    /** In its full length, but empty outside what is wanted; the first header stays, which tells whose recording it is. */
    private void segment(String name, Segment segment, long from, long to) throws IOException {
        zip.putNextEntry(new ZipEntry(name + SegmentNames.plain(segment.file()).getFileName()));
        final byte[] bytes = new byte[BLOCK];
        try (SegmentFile file = SegmentFile.open(segment.file())) {
            SegmentFile.Block block = file.blockAt(0);
            for (int offset = 0, length; offset < file.length(); offset += length) {
                block = offset < block.end() ? block : file.blockAt(offset);
                length = Math.min(BLOCK, block.end() - offset);
                block.bytes().getBytes(offset - block.offset(), bytes, 0, length);
                for (int i = Math.max(0, HEADER - offset); i < length; i++) {
                    final long at = segment.position() + offset + i;
                    if (at < from || at >= to) {
                        bytes[i] = 0;
                    }
                }
                zip.write(bytes, 0, length);
            }
        }
        zip.closeEntry();
    }

    /**
     * Unpacks one.
     *
     * @return what it says of itself
     * @throws IOException where the directory is in use, or the file is none of these
     */
    public static String open(Path file, Path directory) throws IOException {
        if (Files.exists(directory)) {
            throw new IOException(directory + " already exists: choose a new directory");
        }
        String about = null;
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                final Path target = directory.resolve(entry.getName()).normalize();
                if (!target.startsWith(directory.normalize())) {
                    throw new IOException(file + " is not a valid capsule: it would write outside of " + directory);
                }
                Files.createDirectories(target.resolveSibling(""));
                unpack(zip, target);
                if (entry.getName().equals(ABOUT)) {
                    about = Files.readString(target);
                }
            }
        }
        return require(about, file);
    }

    /** Whether the directory holds an opened capsule. */
    public static boolean isOpenedIn(Path directory) {
        return Files.exists(directory.resolve(ABOUT))
                && Files.exists(directory.resolve("node-0/archive/" + SegmentNames.BEGIN));
    }

    private static String require(@Nullable String about, Path file) throws IOException {
        if (about == null) {
            throw new IOException(file + " is not a capsule: create one with lockstep archive capsule save");
        }
        return about;
    }

    /** Empty blocks take no room on the disk. */
    private static void unpack(InputStream from, Path to) throws IOException {
        final byte[] block = new byte[BLOCK];
        try (FileChannel file = FileChannel.open(to, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            long length = 0;
            for (int read = from.readNBytes(block, 0, BLOCK); read > 0; read = from.readNBytes(block, 0, BLOCK)) {
                length += read;
                if (!isEmpty(block, read)) {
                    file.position(length - read);
                    Channels.newOutputStream(file).write(block, 0, read);
                }
            }
            if (length > file.size()) {
                file.write(ByteBuffer.allocate(1), length - 1);
            }
        }
    }

    private static boolean isEmpty(byte[] block, int length) {
        for (int i = 0; i < length; i++) {
            if (block[i] != 0) {
                return false;
            }
        }
        return true;
    }
}
