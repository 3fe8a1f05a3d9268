package io.lockstep.archivetools;

import io.lockstep.archivetools.log.ProjectData;
import io.lockstep.archivetools.log.RemoteLog;
import io.lockstep.archivetools.verify.MemberReplay;
import io.lockstep.archivetools.verify.Verification;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import io.lockstep.statemachine.engine.Levels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep certify}: whether a cell may go on with this build. */
@Command(
        name = "lockstep certify",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Replays the members' logs with this build, and compares its state hashes with those that the"
                    + " members reported. Run it with the new build before an upgrade. It is read-only, and can run"
                    + " while the members do."
        },
        footer = {
            "",
            "Example: lockstep certify --data-dir data",
            "",
            "Exit codes: 0 the hashes match, 1 they differ or there is nothing to compare, 2 the logs cannot be read."
        })
public final class CertifyMain implements Callable<Integer> {
    @Option(
            names = "--data-dir",
            converter = RemoteLog.Converter.class,
            paramLabel = "DIR",
            description =
                    "The directory that contains node-0, node-1, …, one of these, or s3://BUCKET/PREFIX (default: that of lockstep.conf, or data).")
    private @Nullable Path dataDir;

    private CertifyMain() {}

    public static void main(String[] args) {
        System.exit(ArchiveMain.handled(new CommandLine(new CertifyMain())).execute(args));
    }

    @Override
    public Integer call() {
        final Verification verification;
        try {
            verification = Verification.ofThoseHere(ProjectData.membersOr(dataDir));
        } catch (IOException e) {
            System.err.println("lockstep certify: " + FileErrors.text(e));
            return 2;
        }
        if (!verification.isGood()) {
            verification
                    .findings()
                    .forEach(finding -> System.out.printf(
                            "member %d, position %d: %s%n", finding.memberId(), finding.position(), finding.what()));
            System.out.println(
                    verification.isOtherBuild()
                            ? "Do not upgrade to this build. Run lockstep archive verify for details."
                            : "Repair the log before you upgrade; this build did not cause the fault. Run lockstep"
                                    + " archive verify for instructions.");
            return 1;
        }
        if (verification.liveReportsCompared() == 0) {
            System.out.println(
                    "The log has no state hashes to compare yet: request them with lockstep command checkpoint.");
            return 1;
        }
        final long inputs = verification.members().values().stream()
                .mapToLong(MemberReplay::inputs)
                .max()
                .orElse(0);
        System.out.printf(
                "This build reproduces the cell's decisions: %,d inputs, %,d reported hashes. It supports behaviour"
                        + " levels up to %d.%n",
                inputs, verification.liveReportsCompared(), Levels.NEWEST);
        return 0;
    }
}
