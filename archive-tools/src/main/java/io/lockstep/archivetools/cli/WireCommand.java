package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.log.DamagedLogException;
import io.lockstep.archivetools.log.ProjectData;
import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.archivetools.wire.WireEntry;
import io.lockstep.archivetools.wire.WireReader;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep archive wire}. */
@Command(
        name = "wire",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Prints the messages between a gateway and its venues.",
        description = {
            "Prints a gateway's wire journal: all requests, responses and events, with secrets redacted."
                    + " It is read-only, and can run while the gateway does."
        },
        footer = {"", "Exit codes: 0 read to the end, 1 the journal is damaged, 2 it cannot be read."})
public final class WireCommand implements Callable<Integer> {
    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "A gateway's directory, for example data/gateway-1 (default: that of lockstep.conf).")
    private @Nullable Path dataDir;

    @Option(names = "--account", paramLabel = "N", description = "Only this account.")
    private @Nullable Integer account;

    @Option(names = "--json", description = "Print a JSON object for each record.")
    private boolean json;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        final PrintWriter err = spec.commandLine().getErr();
        final LineOutput out = new LineOutput(spec.commandLine().getOut());
        final Set<Integer> accounts = new TreeSet<>();
        try {
            WireReader.readGrowing(ProjectData.gatewayOr(dataDir), entry -> {
                accounts.add(entry.accountId());
                if (account == null || account == entry.accountId()) {
                    out.println(json ? JsonOutput.of(entry) : text(entry));
                }
            });
        } catch (LineOutput.ClosedException e) {
            return 0;
        } catch (DamagedLogException e) {
            err.println("lockstep archive wire: " + e.getMessage());
            return 1;
        } catch (NoSuchFileException e) {
            err.println(
                    "lockstep archive wire: the gateway deleted the oldest part of its journal while it was being read. Run the command again");
            return 2;
        } catch (IOException e) {
            err.println("lockstep archive wire: cannot read the journal: " + FileErrors.text(e));
            return 2;
        } finally {
            spec.commandLine().getOut().flush();
        }
        if (account != null && !accounts.contains(account)) {
            err.println("lockstep archive wire: no records of account " + account + ": the journal has accounts "
                    + accounts);
        }
        return 0;
    }

    private static Instant time(WireEntry entry) {
        final long second = TimeUnit.SECONDS.toNanos(1);
        return Instant.ofEpochSecond(Math.floorDiv(entry.timeNs(), second), Math.floorMod(entry.timeNs(), second));
    }

    private static String text(WireEntry entry) {
        final StringBuilder line = new StringBuilder();
        line.append(time(entry)).append(" account ").append(entry.accountId());
        line.append(' ').append(entry.channel()).append(' ').append(entry.kind());
        if (entry.requestId() != 0) {
            line.append(' ').append(entry.requestId());
        }
        if (entry.status() != 0) {
            line.append(" status ").append(entry.status());
        }
        if (!entry.text().isEmpty()) {
            line.append(' ').append(oneLine(entry.text()));
        }
        return line.toString();
    }

    /** Whatever a venue sent, it does not speak to the terminal. */
    private static String oneLine(String text) {
        return text.codePoints()
                .map(c -> Character.isISOControl(c) ? ' ' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
