package io.lockstep.process.log;

import io.aeron.AeronCounters;
import io.lockstep.process.HostPort;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.agrona.concurrent.status.CountersReader;

/**
 * The processes that follow a member's log with their own engine. Each names its newest behaviour level in the channel of its
 * replay, because the replay outlives the reader's session with the archive.
 */
public record LogReaders(List<Reader> readers) {
    public static final String ROUTE = "/log-readers";
    public static final int STREAM = 900;

    private static final String ALIAS = "alias=level-";
    private static final Pattern ENDPOINT = Pattern.compile(" " + STREAM + " aeron:udp.*endpoint=([^| ]+:[0-9]+)");
    private static final Pattern LEVEL = Pattern.compile(ALIAS + "([0-9]{1,4})");

    /**
     * @param address of the UDP socket that receives the log
     * @param level 0 for release 0.4 and older, which do not report it
     */
    public record Reader(String address, int level) {}

    public static String withLevel(String channel, int level) {
        return channel + "|" + ALIAS + level;
    }

    /** @param counters of the member's media driver */
    public static LogReaders of(CountersReader counters) {
        final List<Reader> readers = new ArrayList<>();
        counters.forEach((_, typeId, _, label) -> {
            final Matcher endpoint = ENDPOINT.matcher(label);
            if (typeId == AeronCounters.DRIVER_SENDER_POSITION_TYPE_ID && endpoint.find()) {
                final Matcher level = LEVEL.matcher(label);
                readers.add(new Reader(endpoint.group(1), level.find() ? Integer.parseInt(level.group(1)) : 0));
            }
        });
        return new LogReaders(readers);
    }

    /** Describes each reader that would stop at this level. A member whose status port does not respond is left out. */
    public static List<String> below(ClusterAddress cluster, int level) {
        try (StatusClient http = new StatusClient(Duration.ofSeconds(5))) {
            return http
                    .pages(
                            IntStream.range(0, cluster.members().size())
                                    .mapToObj(id -> HostPort.parse("members", cluster.status(id)))
                                    .toList(),
                            ROUTE)
                    .stream()
                    .flatMap(json -> StatusJson.read(json, LogReaders.class).stream())
                    .flatMap(each -> each.readers().stream())
                    .filter(reader -> reader.level() < level)
                    .map(reader -> UdpOwner.describe(HostPort.parse("reader", reader.address())))
                    .distinct()
                    .toList();
        }
    }
}
