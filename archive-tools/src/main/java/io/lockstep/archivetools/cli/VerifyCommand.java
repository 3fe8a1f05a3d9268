package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.log.ProjectData;
import io.lockstep.archivetools.log.RemoteLog;
import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.archivetools.verify.MemberReplay;
import io.lockstep.archivetools.verify.Verification;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep archive verify}. */
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Checks and compares the members' logs on their disks.",
        description = {
            "Replays each member's committed log into a new engine. At every checkpoint it compares the"
                    + " state hashes between the members, and with those that they reported live. It is read-only."
                    + " While members run, it checks the log up to the commit position at its start."
        },
        footer = {"", "Exit codes: 0 all agree, 1 damage or a difference, 2 the logs cannot be read."})
public final class VerifyCommand implements Callable<Integer> {
    @Option(
            names = "--data-dir",
            converter = RemoteLog.Converter.class,
            paramLabel = "DIR",
            description =
                    "The directory that contains node-0, node-1, …, or s3://BUCKET/PREFIX (default: that of lockstep.conf, or data).")
    private @Nullable Path dataDir;

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        final Verification verification;
        try {
            verification = Verification.of(ProjectData.membersOr(dataDir));
        } catch (IOException e) {
            spec.commandLine().getErr().println("lockstep archive verify: " + FileErrors.text(e));
            return 2;
        }
        final PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(json(verification));
        } else {
            print(verification, out);
        }
        out.flush();
        return verification.isGood() ? 0 : 1;
    }

    private static void print(Verification verification, PrintWriter out) {
        out.printf("%-7s %14s %14s %12s  %s%n", "member", "log ends at", "replayed to", "inputs", "state hash");
        for (MemberReplay member : verification.members().values()) {
            out.printf(
                    "%-7d %14d %14d %12d  %016x%s%n",
                    member.memberId(),
                    member.endPosition(),
                    member.replayedTo(),
                    member.inputs(),
                    member.hash(),
                    state(member, verification.committedPosition()));
        }
        out.printf(
                "compared %d checkpoints between members, %d hashes reported live%n",
                verification.checkpointsCompared(), verification.liveReportsCompared());
        printFindings(verification.findings(), out);
        out.println(verification.isGood() ? "all agree" : "NOT all agree");
    }

    private static String state(MemberReplay member, long committed) {
        if (!member.isRunning()) {
            return "";
        }
        return member.endPosition() < committed ? "  running, still catching up" : "  running";
    }

    /** What is to be done about several is said once, under the last of them. */
    private static void printFindings(List<Verification.Finding> findings, PrintWriter out) {
        for (int i = 0; i < findings.size(); i++) {
            final Verification.Finding finding = findings.get(i);
            out.printf("%nmember %d, position %d: %s%n", finding.memberId(), finding.position(), finding.what());
            if (i + 1 == findings.size() || !findings.get(i + 1).whatToDo().equals(finding.whatToDo())) {
                out.printf("  what to do: %s%n", finding.whatToDo());
            }
        }
    }

    private record JsonReport(
            boolean good,
            long committedPosition,
            long checkpointsCompared,
            long liveReportsCompared,
            List<JsonMember> members,
            List<JsonFinding> findings) {}

    private record JsonMember(int id, long endPosition, long inputs, String stateHash, boolean running) {}

    private record JsonFinding(int member, long position, String what, String whatToDo) {}

    private static String json(Verification verification) {
        return JsonOutput.of(new JsonReport(
                verification.isGood(),
                verification.committedPosition(),
                verification.checkpointsCompared(),
                verification.liveReportsCompared(),
                verification.members().values().stream()
                        .map(each -> new JsonMember(
                                each.memberId(),
                                each.endPosition(),
                                each.inputs(),
                                HexFormat.of().toHexDigits(each.hash()),
                                each.isRunning()))
                        .toList(),
                verification.findings().stream()
                        .map(each -> new JsonFinding(each.memberId(), each.position(), each.what(), each.whatToDo()))
                        .toList()));
    }
}
