package io.lockstep.cell;

import java.util.List;

/** Where the processes of a cell run, and under which address each is found there: on this machine if nothing else is said. */
public interface Place {
    String LOOPBACK = "127.0.0.1";

    /** @param process by its name: node-0, feed-1, venue, zookeeper, gateway-1 */
    default String host(String process) {
        return LOOPBACK;
    }

    /** Where the members find a client that runs in this JVM. */
    default String clientHost() {
        return LOOPBACK;
    }

    /** The cell's ports are counted from here. */
    int basePort();

    /** The {@code host:port} of a process. */
    default String address(String process, int portOffset) {
        return host(process) + ":" + (basePort() + portOffset);
    }

    /** Describes a process; nothing runs yet. */
    CellProcess process(String name, String mainClass, String heap, List<String> arguments);
}
