package io.lockstep.chaostests.upgrade;

import io.lockstep.cell.CellReport;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.agrona.IoUtil;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep check-upgrade}: from a released build to this one, while a cell trades. */
@Command(
        name = "lockstep check-upgrade",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Builds a released commit, starts a cell with it, and performs a rolling upgrade to this"
                    + " build while it trades: the members, then gateway, feed and behaviour level. The first member"
                    + " is also rolled back once. Finally the venue's ledger is compared with the members' logs.",
            "",
            "Exit codes: 0 nothing was lost or sent twice, and all members are equal; 1 otherwise; 2 it could not run."
        })
public final class CheckUpgradeMain implements Callable<Integer> {
    @Option(
            names = "--from",
            paramLabel = "COMMIT",
            defaultValue = ReleasedBuild.FIRST,
            description = "The released build (default: ${DEFAULT-VALUE}, which is 0.1.0).")
    @SuppressWarnings("NullAway.Init")
    private String from;

    private CheckUpgradeMain() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new CheckUpgradeMain()).execute(args));
    }

    @Override
    public Integer call() {
        try {
            final ReleasedBuild released = ReleasedBuild.of(Path.of(System.getProperty("lockstep.home", ".")), from);
            final Path directory = Files.createTempDirectory("lockstep-check-upgrade-");
            final CellReport report = new UpgradeCheck(directory, released, System.out::println).run();
            System.out.println(report.summary());
            if (!report.isGood()) {
                System.out.println("kept: " + directory);
                return 1;
            }
            IoUtil.delete(directory.toFile(), true);
            return 0;
        } catch (IOException e) {
            System.err.println("lockstep check-upgrade: " + e.getMessage());
            return 2;
        }
    }
}
