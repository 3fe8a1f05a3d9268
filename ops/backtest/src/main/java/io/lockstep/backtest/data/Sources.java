package io.lockstep.backtest.data;

import io.lockstep.archivetools.log.MemberDirectories;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.file.RecordingName;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.text.TextOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Finds the market data that people mean. */
public final class Sources {
    private Sources() {}

    /**
     * Looks at files, folders and patterns, or at the data directory of a cell. Where there are recordings, they are played alone, as a
     * running feed reads the venue.
     *
     * @param fromNs of a cell's log nothing is read from long before
     * @param toNs a cell's log tells what the cell was like then
     * @param options for reading tables
     * @throws IOException if data is missing or cannot be read
     */
    public static PastMarket open(List<String> sources, DataChoice choice, long fromNs, long toNs, TextOptions options)
            throws IOException {
        if (sources.size() == 1
                && !sources.getFirst().isBlank()
                && MemberDirectories.isOfCell(Path.of(sources.getFirst()))) {
            refuseOptions(options, "the log of a cell");
            return LoggedMarket.of(Path.of(sources.getFirst()), choice, fromNs, toNs);
        }
        final List<Path> files = MarketFiles.paths(sources);
        final List<Path> recordings = files.stream().filter(RecordedMarket::is).toList();
        final List<Path> others =
                files.stream().filter(file -> !recordings.contains(file)).toList();
        if (recordings.stream().allMatch(RecordingName::isExchangeInfo)) {
            final DataFolders folders = new DataFolders(choice);
            final List<Path> marks = MarketFiles.markPaths(sources);
            final List<Path> traded =
                    others.stream().filter(file -> !marks.contains(file)).toList();
            final List<Path> selected = folders.select(traded.isEmpty() ? others : traded);
            return TableMarket.of(selected, folders.marksOf(selected, marks), choice, options)
                    .during(fromNs, toNs)
                    .warning(folders.warnings(selected));
        }
        refuseOptions(options, "WebSocket recordings");
        return RecordedMarket.of(recordings, others.size(), choice);
    }

    private static void refuseOptions(TextOptions options, String source) throws IOException {
        if (!options.equals(TextOptions.NONE)) {
            throw new IOException("reading options such as --columns, --market and --zone apply to tables, not to "
                    + source + ": remove them");
        }
    }

    /** Without a configured exchange. */
    public static PastMarket open(
            List<String> sources, List<String> symbols, long fromNs, long toNs, TextOptions options)
            throws IOException {
        return open(sources, DataChoice.of(symbols), fromNs, toNs, options);
    }

    /** Without reading options. */
    public static PastMarket open(List<String> sources, List<String> symbols, long fromNs, long toNs)
            throws IOException {
        return open(sources, symbols, fromNs, toNs, TextOptions.NONE);
    }

    /** All that there is, of all times. */
    public static PastMarket open(List<String> sources, List<String> symbols) throws IOException {
        return open(sources, symbols, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    public static InstrumentName name(FeedInstrument instrument) {
        return InstrumentName.of(instrument.venue(), instrument.symbol());
    }
}
