package io.lockstep.bots.supervisor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.bots.run.BotSettings;
import io.lockstep.edge.bots.BotPackage;
import io.lockstep.python.BotProcess;
import io.lockstep.python.BotSpec;
import io.lockstep.python.FreqtradeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** A bot's package, and what its class declares. */
public record CheckedBot(BotPackage content, BotSpec spec) {
    /** @param source a folder with bot.py, FILE.py or FILE.py:CLASS */
    public static CheckedBot read(Path source, Map<String, String> params, @Nullable Path freqtradeConfig)
            throws IOException {
        final String entry = String.valueOf(source.getFileName());
        final String file = entry.replaceFirst("(?<=\\.py):\\w+$", "");
        return of(BotSources.collect(
                source.resolveSibling(file), file.equals(entry) ? null : entry, params, freqtradeConfig));
    }

    /** Imports the unpacked package, not the sources, so that a file missing from it is found now. */
    static CheckedBot of(BotPackage content) throws IOException {
        final Path directory = Files.createTempDirectory("bot-");
        try {
            content.unpack(directory);
            try (BotProcess bot =
                    BotProcess.startIn(directory, content.manifest().entry(), null)) {
                BotSettings.of(bot.spec(), content.manifest().params(), Map.of());
                return new CheckedBot(content, bot.spec());
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(
                    String.valueOf(e.getMessage()).replace(directory + "/", "").replaceFirst("^\\./", ""), e);
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    /** The Freqtrade configuration without its secrets; a missing node if there is none. */
    public JsonNode freqtradeConfig() throws IOException {
        return new ObjectMapper().readTree(content.file(FreqtradeConfig.PACKAGED_NAME));
    }
}
