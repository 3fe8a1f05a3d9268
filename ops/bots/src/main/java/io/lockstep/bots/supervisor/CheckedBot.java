package io.lockstep.bots.supervisor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.bots.link.StateReader;
import io.lockstep.bots.run.BotSettings;
import io.lockstep.bots.run.TradeEffects;
import io.lockstep.edge.bots.BotPackage;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.python.BotProcess;
import io.lockstep.python.BotSpec;
import io.lockstep.python.Confinement;
import io.lockstep.python.FreqtradeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A bot's package, and what its class declares. */
public record CheckedBot(BotPackage content, BotSpec spec, Confinement confinement) {
    /** @param source a folder with bot.py, FILE.py or FILE.py:CLASS */
    public static CheckedBot read(
            Path source,
            Map<String, String> params,
            @Nullable Path freqtradeConfig,
            Path deploymentFile,
            List<Path> hidden)
            throws IOException {
        final String entry = String.valueOf(source.getFileName());
        final String file = entry.replaceFirst("(?<=\\.py):\\w+$", "");
        final Path path = source.resolveSibling(file);
        return of(
                BotSources.collect(path, file.equals(entry) ? null : entry, params, freqtradeConfig),
                new Confinement(CodeOwner.of(deploymentFile, path), hidden));
    }

    /** Imports the unpacked package, not the sources, so that a file missing from it is found now. */
    static CheckedBot of(BotPackage content, Confinement confinement) throws IOException {
        return withProcess(content, confinement, bot -> {
            BotSettings.of(bot.spec(), content.manifest().params(), Map.of());
            return new CheckedBot(content, bot.spec(), confinement);
        });
    }

    /** A line for each open trade of the bot that this package replaces. A failed preview must not prevent a repair, so it becomes a line too. */
    public List<String> effects(String name, OperatorConfig operator, String jars) {
        try {
            return withProcess(
                    content,
                    confinement,
                    bot -> StateReader.read(
                            operator,
                            jars,
                            state -> TradeEffects.of(
                                    state, name, bot, content.manifest().params())));
        } catch (IOException e) {
            return List.of(name + ": the effect on its open trades cannot be previewed: " + e.getMessage());
        }
    }

    @FunctionalInterface
    private interface Use<T> {
        T apply(BotProcess bot) throws IOException;
    }

    private static <T> T withProcess(BotPackage content, Confinement confinement, Use<T> use) throws IOException {
        final OptionalInt uid = confinement.uid();
        final Path directory = Files.createTempDirectory("bot-");
        try {
            content.unpack(directory);
            if (uid.isPresent()) {
                CodeOwner.handOver(directory, uid.getAsInt());
            }
            try (BotProcess bot =
                    BotProcess.startIn(directory, content.manifest().entry(), null, confinement)) {
                return use.apply(bot);
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(
                    String.valueOf(e.getMessage()).replace(directory + "/", "").replaceFirst("^\\./", "")
                            + (uid.isPresent() ? " (the bot ran as user " + uid.getAsInt() + ", not as root)" : ""),
                    e);
        } finally {
            delete(directory);
        }
    }

    /** Follows no link that the bot has created. */
    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            files.toList().reversed().forEach(file -> file.toFile().delete());
        }
    }

    /** The Freqtrade configuration without its secrets; a missing node if there is none. */
    public JsonNode freqtradeConfig() throws IOException {
        return new ObjectMapper().readTree(content.file(FreqtradeConfig.PACKAGED_NAME));
    }
}
