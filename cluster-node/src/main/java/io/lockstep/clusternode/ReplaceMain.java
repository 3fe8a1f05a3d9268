package io.lockstep.clusternode;

import io.lockstep.clusternode.backup.MemberReplacement;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import io.lockstep.process.options.SettingsOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep replace}: gives a member whose data is lost or damaged a copy of another's. */
@Command(
        name = "lockstep replace",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Restores a stopped member whose data is lost or damaged from another member or a backup. Run"
                    + " it on the member's machine, as its user and with its settings.",
            "It first checks that all other members have the committed log, and that the copy is complete"
                    + " and belongs to this cell. The member's old data is kept."
        },
        footer = {
            "",
            "Exit codes: 0 replaced: start the member, 1 not replaced, 2 wrong options or settings.",
            "Its messages are explained in ops/runbooks/damaged-log.md"
        })
public final class ReplaceMain implements Callable<Integer> {
    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(names = "--id", required = true, paramLabel = "N", description = "The member to be replaced: 0, 1 or 2.")
    private int id;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Its directory; same as --set data-dir=DIR (default: data/node-N).")
    private @Nullable Path dataDir;

    @Option(
            names = "--from",
            paramLabel = "DIR",
            description =
                    "A backup, or the directory of another member, which may run (default: the leader's if it is beside this member's, else --fetch).")
    private @Nullable Path from;

    @Option(names = "--fetch", description = "Take the copy from another member over the network.")
    private boolean fetch;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description =
                    "Timeout for the other members to become healthy or to send data (default: ${DEFAULT-VALUE}).")
    private int waitSeconds = 20;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    public static void main(String[] args) {
        System.exit(new CommandLine(new ReplaceMain()).execute(args));
    }

    @Override
    public Integer call() {
        if (waitSeconds < 1) {
            throw new CommandLine.ParameterException(
                    command.commandLine(), "--wait must be at least 1 second, but is " + waitSeconds);
        }
        if (fetch && from != null) {
            throw new CommandLine.ParameterException(command.commandLine(), "--from and --fetch cannot be combined");
        }
        settings.set("id", id);
        settings.set("data-dir", dataDir);
        return settings.run((file, all) -> {
            final NodeConfig config = NodeConfig.load(file, all);
            return () -> replace(config);
        });
    }

    private int replace(NodeConfig config) {
        final PrintWriter out = command.commandLine().getOut();
        try {
            new MemberReplacement(config, Duration.ofSeconds(waitSeconds), out::println).carryOut(from, fetch);
            out.println("member " + id + " is replaced. Start it as before: it will catch up from the other members");
            return 0;
        } catch (IOException e) {
            command.commandLine()
                    .getErr()
                    .println("lockstep replace: member " + id + " is not replaced: " + FileErrors.text(e));
            return 1;
        }
    }
}
