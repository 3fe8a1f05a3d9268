package io.lockstep.marketfiles;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.order.MergedSource;
import io.lockstep.marketfiles.packed.PackedFile;
import io.lockstep.marketfiles.recording.Recording;
import io.lockstep.marketfiles.text.TextFile;
import io.lockstep.marketfiles.text.TextOptions;
import io.lockstep.marketfiles.text.TextTable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Opens files with market data. */
public final class MarketFiles {
    private MarketFiles() {}

    /**
     * The files that somebody names: by themselves, by a folder with all below it, or by a pattern like {@code data/*.zip}.
     *
     * @throws IOException if there is none of a name
     */
    public static List<Path> paths(List<String> names) throws IOException {
        return FileList.find(names);
    }

    /** The candles of mark prices under these names, which {@link #paths} leaves out of a folder. */
    public static List<Path> markPaths(List<String> names) throws IOException {
        return FileList.findMarkCandles(names);
    }

    /** What was wrong with a file, for people: some exceptions say no more than its name. */
    public static String message(IOException e) {
        final String message = String.valueOf(e.getMessage());
        return switch (e) {
            case NoSuchFileException missing when missing.getReason() == null -> message + ": no such file";
            case AccessDeniedException denied when denied.getReason() == null -> message + ": permission denied";
            case FileAlreadyExistsException existing when existing.getReason() == null -> message + " already exists";
            default -> message;
        };
    }

    /**
     * All files as one source, in the order of time.
     *
     * @throws IOException if one of them cannot be read or understood; the message is for whoever named the files
     */
    public static EventSource open(List<Path> paths, TextOptions options) throws IOException {
        final List<MarketFile> files = new ArrayList<>();
        for (final Path path : paths) {
            files.addAll(find(path, options));
        }
        try {
            return merge(options.symbol() == null ? files : of(TextTable.symbol(options.symbol()), files));
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Where one of them says that it is of a symbol, those that say that they are of another are left out. */
    private static List<MarketFile> of(String symbol, List<MarketFile> files) {
        final List<MarketFile> left = new ArrayList<>();
        boolean isAnyOfIt = false;
        for (final MarketFile file : files) {
            final String own = file instanceof TextTable table ? table.ownSymbol() : null;
            isAnyOfIt |= symbol.equals(own);
            if (own == null || own.equals(symbol)) {
                left.add(file);
            }
        }
        return isAnyOfIt ? left : files;
    }

    /** Looks at a file: at each of those in it, if it is a zip file. */
    public static List<MarketFile> find(Path path, TextOptions options) throws IOException {
        if (PackedFile.isPacked(path)) {
            return List.of(CacheFolder.describe(PackedFile.find(path), path));
        }
        if (Recording.isRecording(path)) {
            return List.of(Recording.find(path));
        }
        final List<MarketFile> tables = new ArrayList<>();
        for (final TextFile file : TextFile.in(path)) {
            tables.addAll(TextTable.find(file, options));
        }
        return tables;
    }

    /**
     * Files as one source, in the order of time.
     *
     * @throws IllegalArgumentException if a file names no exchange, and its instrument could belong to several
     */
    public static EventSource merge(List<MarketFile> files) {
        final List<SourceInstrument> instruments = new ArrayList<>();
        final List<List<Integer>> numbers = new ArrayList<>();
        for (final MarketFile file : files) {
            numbers.add(file.instruments().stream()
                    .map(instrument -> number(instruments, instrument))
                    .toList());
        }
        final MergedSource source = new MergedSource(List.copyOf(instruments));
        for (int i = 0; i < files.size(); i++) {
            requireOneExchange(files.get(i), instruments);
            source.add(files.get(i), numbers.get(i));
        }
        return source;
    }

    private static void requireOneExchange(MarketFile file, List<SourceInstrument> all) {
        for (final SourceInstrument own : file.instruments()) {
            final List<String> exchanges = all.stream()
                    .filter(own::isSame)
                    .map(SourceInstrument::exchange)
                    .filter(exchange -> !exchange.isEmpty())
                    .distinct()
                    .toList();
            if (exchanges.size() > 1) {
                throw new IllegalArgumentException(
                        file + " names no exchange, but other files have " + own.symbol() + " from "
                                + String.join(" and ", exchanges) + ": move it into a folder with its exchange's name");
            }
        }
    }

    /** The place of an instrument among all, which it may join. */
    private static int number(List<SourceInstrument> all, SourceInstrument instrument) {
        final int place = place(all, instrument);
        if (place == all.size()) {
            all.add(instrument);
        } else {
            all.set(place, all.get(place).with(instrument));
        }
        return place;
    }

    /**
     * The place of a file's instrument among all; behind them where it is none of them. A market that one file does not tell is
     * another's.
     */
    public static int place(List<SourceInstrument> all, SourceInstrument instrument) {
        int place = 0;
        while (place < all.size() && !all.get(place).isSame(instrument)) {
            place++;
        }
        return place;
    }
}
