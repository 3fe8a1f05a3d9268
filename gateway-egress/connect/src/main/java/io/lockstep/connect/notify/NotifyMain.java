package io.lockstep.connect.notify;

import io.lockstep.codecs.Release;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code ./lockstep notify}. */
@Command(
        name = "lockstep notify",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Checks the notification channels. \"lockstep connect\" sends the notifications.",
        subcommands = ChannelCheck.class)
public final class NotifyMain {
    private NotifyMain() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new NotifyMain());
    }
}
