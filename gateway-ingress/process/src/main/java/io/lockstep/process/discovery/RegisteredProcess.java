package io.lockstep.process.discovery;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lockstep.process.deployment.FirmDirectory;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A running process, as it is stored in ZooKeeper. Other versions read these fields, so they may only grow.
 *
 * @param name such as {@code member-0}
 * @param kind the label of a {@link ServiceKind}, or a kind that a later version has added
 * @param host its machine's address
 * @param port of its status server; for the edge, of the API
 * @param url of that port as the process listens on it, which can be a loopback address
 * @param cellIdentity empty if the deployment file has none
 * @param members host and base port of all members of its cell, including those that are down
 * @param firm all cells of its deployment file; null if that has only one
 */
public record RegisteredProcess(
        String name,
        String kind,
        String host,
        int port,
        String url,
        String version,
        long startedAtMs,
        String cellIdentity,
        List<String> members,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FirmDirectory firm) {
    public RegisteredProcess {
        Stream.of(name, kind, host, url, version, cellIdentity).forEach(Objects::requireNonNull);
        members = List.copyOf(members);
    }

    /** The same after a restart, so that a process replaces the entry that it left when it crashed. */
    String id() {
        return name + "@" + host + ":" + port;
    }
}
