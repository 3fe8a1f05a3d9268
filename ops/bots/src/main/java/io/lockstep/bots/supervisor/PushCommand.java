package io.lockstep.bots.supervisor;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.edge.bots.BotPackage;
import io.lockstep.python.Confinement;
import io.lockstep.python.FreqtradeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./lockstep bot push}. */
@Command(
        name = "push",
        description =
                "Checks a bot and uploads it as its next version. A started bot restarts with it. Needs the rights read and push.")
public final class PushCommand extends ChangeCommand {
    @Parameters(
            paramLabel = "PATH",
            description = "A Python file, or a folder with bot.py and the files that it needs.")
    private Path source = Path.of(".");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The bot's name (default: that of the folder or file).")
    private @Nullable String name;

    @Option(
            names = "--entry",
            paramLabel = "FILE[:CLASS]",
            description = "The bot's file in the folder (default: bot.py).")
    private @Nullable String entry;

    @Option(
            names = {"--param", "--set"},
            paramLabel = "NAME=VALUE",
            description = "Sets a Param, or capital, for this version; may be repeated.")
    private Map<String, String> params = new LinkedHashMap<>();

    @Option(
            names = "--no-check",
            description = "Do not import the bot first, for example if this machine lacks its libraries.")
    private boolean skipsCheck;

    @Option(names = FreqtradeConfig.OPTION, paramLabel = "FILE", description = FreqtradeConfig.HELP)
    private @Nullable Path freqtradeConfig;

    @Override
    String change(EdgeClient edge) throws IOException {
        final BotPackage content = BotSources.collect(source, entry, params, freqtradeConfig);
        final byte[] zip = content.zip();
        final JsonNode rights = edge.get("/v1/session").path("rights");
        if (rights.valueStream()
                .noneMatch(right -> right.asText().equals("push"))) { // the edge would cut off a large upload
            throw new IOException("pushing needs the right \"push\", but the API key has only " + rights
                    + ". Create a key as a user with the role developer");
        }
        if (!skipsCheck) {
            check(content);
        }
        final String bot = name == null ? BotSources.name(source) : name;
        send(edge, "POST", EdgeClient.path(bot) + "/versions", zip);
        return bot;
    }

    private static void check(BotPackage content) throws IOException {
        try {
            CheckedBot.of(content, Confinement.NONE);
        } catch (IOException e) {
            throw new IOException(e.getMessage() + "\nNothing was pushed. --no-check skips this check.", e);
        }
    }
}
