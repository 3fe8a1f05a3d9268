package io.lockstep.connect.notify;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.lockstep.process.HostPort;
import io.lockstep.process.status.StatusClient;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a JSON page from the status ports of several processes at once. */
record StatusPoller<T>(List<HostPort> addresses, String path, Class<T> type, StatusClient client)
        implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StatusPoller.class);

    StatusPoller(List<HostPort> addresses, String path, Class<T> type) {
        this(addresses, path, type, new StatusClient(Duration.ofSeconds(1)));
    }

    /** The pages that arrive within a second. */
    List<T> poll() throws InterruptedException {
        final List<String> pages = client.pages(addresses, path);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return pages.stream().flatMap(this::parse).toList();
    }

    private Stream<T> parse(String page) {
        try {
            return Stream.ofNullable(StateFile.JSON.readValue(page, type));
        } catch (JsonProcessingException e) {
            LOG.debug("cannot parse {}: {}", path, e.toString());
            return Stream.empty();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
