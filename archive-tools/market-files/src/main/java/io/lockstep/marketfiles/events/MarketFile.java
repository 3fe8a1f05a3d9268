package io.lockstep.marketfiles.events;

import java.io.IOException;
import java.util.List;

/** A file that was looked at, so that it is known what can be read from it. It is not open. */
public interface MarketFile {
    List<SourceInstrument> instruments();

    /** Nothing in it happened earlier, in nanoseconds since 1970. */
    long firstTimeNs();

    /** What was found out about how it is written: for people. */
    List<String> description();

    /** The columns with a recognised name from which nothing is read. */
    default List<String> unusedColumns() {
        return List.of();
    }

    /**
     * @param all the instruments of all files that are read together
     * @param numbers for each of {@link #instruments()}, its place among all
     */
    EventSource open(List<SourceInstrument> all, List<Integer> numbers) throws IOException;
}
