package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.VenueShard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The shards of an account's latest lease, one on each line of a file. Only a gateway without a cluster reads them. */
final class StoredShards {
    private static final Logger LOG = LoggerFactory.getLogger(StoredShards.class);

    private final Path file;
    private String written = "";

    StoredShards(Path file) {
        this.file = file;
    }

    /** Empty if the file is missing or damaged. */
    List<VenueShard> read() {
        try {
            written = Files.exists(file) ? Files.readString(file) : "";
            return written.lines().map(line -> parse(line.split("\t", -1))).toList();
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            LOG.warn("cannot read {}, so a kill file cancels nothing before the first lease: {}", file, e.toString());
            return List.of();
        }
    }

    private static VenueShard parse(String[] fields) {
        return new VenueShard(
                Integer.parseInt(fields[0]),
                Integer.parseInt(fields[1]),
                Venue.valueOf(fields[2]),
                fields[3],
                Integer.parseInt(fields[4]),
                Integer.parseInt(fields[5]),
                PositionSide.valueOf(fields[6]),
                fields[7],
                fields[8],
                fields[9],
                0);
    }

    void write(Collection<VenueShard> shards) {
        final String text = shards.stream().map(StoredShards::line).collect(Collectors.joining());
        if (text.equals(written)) {
            return;
        }
        try {
            DurableFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
            written = text;
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", file, e.toString());
        }
    }

    private static String line(VenueShard shard) {
        return Stream.<Object>of(
                        shard.shardId(),
                        shard.instrumentId(),
                        shard.venue(),
                        shard.symbol(),
                        shard.priceExponent(),
                        shard.quantityExponent(),
                        shard.positionSide(),
                        shard.baseAsset(),
                        shard.quoteAsset(),
                        shard.settleAsset())
                .map(String::valueOf)
                .collect(Collectors.joining("\t", "", "\n"));
    }
}
