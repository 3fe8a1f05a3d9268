package io.lockstep.bots.supervisor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.lockstep.edge.bots.BotInfo;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Option;

/** A subcommand that changes a bot's desired state, and can wait until its runner has applied it. */
abstract class ChangeCommand extends EdgeCommand {
    private static final long WAIT_SECONDS = 120;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    @Option(
            names = "--wait",
            description = "Wait up to two minutes until the bot runs or has stopped. Fail if it crashes.")
    private boolean waits;

    /** @return the bot's name */
    abstract String change(EdgeClient edge) throws IOException;

    @Override
    protected void execute(EdgeClient edge) throws IOException {
        final BotInfo bot = bot(edge, change(edge));
        print(bot.name() + ": version " + bot.version()
                + (bot.isStarted() ? ", started on runner " + bot.runner() : ", stopped"));
        if (waits) {
            await(edge, bot);
        }
    }

    private void await(EdgeClient edge, BotInfo wanted) throws IOException {
        final String name = wanted.name();
        final String logs = ". See lockstep bot logs " + name;
        final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
        for (BotInfo bot = wanted; ; bot = bot(edge, name)) {
            final boolean isRunning = bot.state() == BotInfo.State.RUNNING;
            final JsonNode line = isRunning ? headline(edge, name) : MissingNode.getInstance();
            if (bot.isStarted() != wanted.isStarted() || bot.version() != wanted.version()) {
                throw new IOException("another command has changed " + name + ". See lockstep bot list " + name);
            } else if (bot.state() == BotInfo.State.BACKOFF) {
                throw new IOException(name + " failed, and its runner will restart it: " + bot.failure() + logs);
            } else if (bot.state() == BotInfo.State.STOPPED
                    || (isRunning
                            && !line.path("awaitsBot").asBoolean()
                            && bot(edge, name).strategyState() != StrategyState.FAULTED)) {
                print(name + " is " + bot.state());
                if (!line.path("canTrade").asText("YES").equals("YES")) {
                    print(line.path("text").asText());
                }
                return;
            } else if (System.nanoTime() - untilNs > 0) {
                throw new IOException(name + " is still " + (isRunning ? BotInfo.State.STARTING : bot.state())
                        + " after " + WAIT_SECONDS + " s" + logs);
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    /** A bot's process runs before it has caught up with the market. An older edge's headline lacks fields, or is missing. */
    private static JsonNode headline(EdgeClient edge, String name) throws IOException {
        for (final JsonNode line : edge.get("/v1/summary").at("/data/headline/strategies")) {
            if (line.path("name").asText().equals(name)) {
                return line;
            }
        }
        return MissingNode.getInstance();
    }
}
