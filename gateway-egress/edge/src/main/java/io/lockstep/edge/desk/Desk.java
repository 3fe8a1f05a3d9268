package io.lockstep.edge.desk;

import io.lockstep.commands.input.LogInput;
import io.lockstep.process.log.LogReaders;
import java.io.IOException;
import java.util.List;

/** Sends commands to the cell. Their outcomes are read from the log. */
public interface Desk extends AutoCloseable {
    /**
     * Queues an input and returns at once. It is not sent if the log already contains an input with its writer ID.
     *
     * @param principal the operator under whose name the log records it
     * @param isUrgent whether it is sent even before the edge has read the whole log, which takes long after a start. It may then be
     *     executed twice
     */
    void submit(String principal, long writerId, LogInput input, boolean isUrgent);

    /**
     * Stores a bot's package on the members.
     *
     * @return why some members did not store it
     * @throws IOException unless a majority did
     */
    List<String> storePackage(String principal, byte[] zip) throws IOException;

    /** @throws IOException if no member returns the package with this digest */
    byte[] loadPackage(String digest) throws IOException;

    /** The operators that commands can be sent as. */
    List<String> principals();

    @Override
    void close();

    /** See {@link LogReaders#below}. */
    default List<String> readersBelow(int level) {
        return List.of();
    }
}
