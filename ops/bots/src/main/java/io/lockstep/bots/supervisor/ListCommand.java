package io.lockstep.bots.supervisor;

import io.lockstep.archivetools.text.TextTable;
import io.lockstep.edge.bots.BotInfo;
import io.lockstep.edge.model.Json;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./lockstep bot list}. */
@Command(name = "list", description = "Lists the bots and runners, or one bot with its versions. Needs the right read.")
public final class ListCommand extends EdgeCommand {
    private static final int SHORT_DIGEST = 12;

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "The bot whose versions to list.")
    private @Nullable String name;

    @Option(names = "--json", description = "Print the bots as a JSON array.")
    private boolean isJson;

    @Override
    protected void execute(EdgeClient edge) throws IOException {
        final List<BotInfo> bots = name == null ? bots(edge) : List.of(bot(edge, name));
        if (isJson) {
            print(Json.MAPPER.writeValueAsString(bots));
            return;
        }
        printBots(bots);
        print("");
        if (name == null) {
            final List<String> runners = edge.get("/v1/runners").findValuesAsText("name");
            print("Connected runners: "
                    + (runners.isEmpty() ? "none. Start one with lockstep bot runner" : String.join(", ", runners)));
        } else {
            printVersions(bots.getFirst());
        }
    }

    private void printBots(List<BotInfo> bots) {
        if (bots.isEmpty()) {
            print("No bot has been pushed. Upload one with lockstep bot push.");
            return;
        }
        final List<List<String>> rows =
                new ArrayList<>(List.of(List.of("bot", "state", "strategy", "runner", "version", "restarts")));
        bots.forEach(bot -> rows.add(List.of(
                bot.name(),
                bot.state().name(),
                Objects.toString(bot.strategyState(), "-"),
                Objects.toString(bot.runner(), "-"),
                Integer.toString(bot.version()),
                Integer.toString(bot.restarts()))));
        TextTable.write(rows, 4, this::print);
        bots.stream()
                .filter(bot -> bot.state() == BotInfo.State.BACKOFF)
                .forEach(bot -> print(bot.name() + " failed: " + bot.failure()));
    }

    private void printVersions(BotInfo bot) {
        final List<List<String>> rows = new ArrayList<>(List.of(List.of("version", "pushed", "by", "digest")));
        bot.versions()
                .forEach(version -> rows.add(List.of(
                        version.number() + (version.number() == bot.version() ? " (current)" : ""),
                        version.pushed().truncatedTo(ChronoUnit.SECONDS).toString(),
                        version.pushedBy(),
                        version.digest().substring(0, SHORT_DIGEST))));
        TextTable.write(rows, 4, this::print);
    }
}
