package io.lockstep.bots.supervisor;

import io.lockstep.edge.bots.BotInfo;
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
        BotInfo bot = bot(edge, change(edge));
        print(bot.name() + ": version " + bot.version()
                + (bot.isStarted() ? ", started on runner " + bot.runner() : ", stopped"));
        final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
        while (waits && bot.state() != BotInfo.State.RUNNING && bot.state() != BotInfo.State.STOPPED) {
            final String logs = ". See lockstep bot logs " + bot.name();
            if (bot.state() == BotInfo.State.BACKOFF) {
                throw new IOException(bot.name() + " failed, and its runner will restart it: " + bot.failure() + logs);
            } else if (System.nanoTime() - untilNs > 0) {
                throw new IOException(bot.name() + " is still " + bot.state() + " after " + WAIT_SECONDS + " s" + logs);
            }
            LockSupport.parkNanos(POLL_NS);
            bot = bot(edge, bot.name());
        }
        if (waits) {
            print(bot.name() + " is " + bot.state());
        }
    }
}
