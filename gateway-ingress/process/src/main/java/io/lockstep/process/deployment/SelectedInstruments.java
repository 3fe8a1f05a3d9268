package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.log.Venue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The instruments that pair lists have added to a cell. Feeds and the paper venue read them in addition to {@code cell.instruments}. The
 * file is in the data directory, because a service cannot write beside the deployment file.
 */
public record SelectedInstruments(Path file) {
    /** @param isReleased whether its shard is retired, so that it needs no market data */
    public record Entry(int id, Venue venue, String symbol, boolean isReleased) {
        public Entry released(boolean value) {
            return new Entry(id, venue, symbol, value);
        }
    }

    public static SelectedInstruments of(Deployment deployment) {
        return new SelectedInstruments(deployment.dataDir().resolve("selected-pairs.conf"));
    }

    /** Empty without the file. */
    public Config content() {
        return ConfigFactory.parseFile(file.toFile()).withFallback(ConfigFactory.parseString("instruments = []"));
    }

    public List<Entry> read() {
        return content().getConfigList("instruments").stream()
                .map(each -> new Entry(
                        each.getInt("id"),
                        each.getEnum(Venue.class, "venue"),
                        each.getString("symbol"),
                        each.getBoolean("released")))
                .toList();
    }

    public void write(Collection<Entry> entries) throws IOException {
        if (!read().equals(List.copyOf(entries))) {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            DurableFiles.replace(
                    file,
                    entries.stream()
                            .map(each -> "  { id = " + each.id() + ", venue = " + each.venue() + ", symbol = "
                                    + ConfigUtil.quoteString(each.symbol()) + ", released = " + each.isReleased()
                                    + " }\n")
                            .collect(Collectors.joining(
                                    "", "# Written by the pair lists. Do not edit it.\ninstruments = [\n", "]\n"))
                            .getBytes(StandardCharsets.UTF_8));
        }
    }
}
