package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.DisplayNames;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.commands.HaltTrading;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.commands.session.Flatten;
import io.lockstep.process.CellOrigin;
import io.lockstep.process.HostPort;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.FlatConfirmation;
import io.lockstep.statemachine.engine.risk.Scope;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code command kill}: stops the gateways on this machine, halts trading in the engine, and reports what it could not stop. */
final class Kill {
    private static final String NOT_CLOSED = "NOT CLOSED, although trading is halted:";
    private static final long CONFIRMATION_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    private final OperatorConfig config;
    private final CommandMain.Connector connector;
    private final PrintWriter out;
    private final PrintWriter err;
    private final LocalGateways gateways;
    private Supplier<DisplayNames> names = () -> DisplayNames.NONE;
    private @Nullable Path deploymentFile;
    private @Nullable Path cellFile;

    Kill(OperatorConfig config, CommandMain.Connector connector, PrintWriter out, PrintWriter err) {
        this.config = config;
        this.connector = connector;
        this.out = out;
        this.err = err;
        gateways = new LocalGateways(new MemberAddresses(config.cluster().members(), InetAddress::getAllByName));
    }

    /** A deployment names the gateways, which a person's own secret file does not. */
    Kill withDeployment(@Nullable Path file) {
        deploymentFile = file;
        return this;
    }

    /** A cell file can list shards that a restored log lacks. */
    Kill withCell(@Nullable Path file) {
        cellFile = file;
        return this;
    }

    /** @return the exit code: 0 if the halt is in the log, and the positions are closed if that was requested */
    int run(HaltTrading command) {
        final String killFileName = killFileName(command);
        if (killFileName != null) {
            gateways.restrictTo(origin());
            gateways.stop(RuntimeDirectory.parents(), killFileName);
        }
        try {
            return halt(command, connector.connect(config));
        } catch (IOException | RuntimeException e) {
            err.println("lockstep command: " + e.getMessage());
            reportGateways(killFileName != null);
            return 1;
        }
    }

    /** Unknown if an option names other members than the file, or if the file has just become invalid. */
    private CellOrigin origin() {
        try {
            final Deployment cell = deploymentFile == null ? null : Deployment.load(deploymentFile);
            return cell != null
                            && cell.addresses(ProcessKind.MEMBER)
                                    .equals(config.cluster().members())
                            && cell.cellIdentity() == config.cluster().cellIdentity()
                    ? cell.origin()
                    : CellOrigin.UNKNOWN;
        } catch (RuntimeException _) {
            return CellOrigin.UNKNOWN;
        }
    }

    private int halt(HaltTrading command, Desk desk) throws IOException {
        try {
            final Commands commands = new Commands(desk, config.timeoutNs());
            names = commands::names;
            print(commands.execute(command));
            final Target target = commands.target(command);
            afterHalt(new CancelConfirmation(desk, commands), target);
            final boolean isDone = !command.flatten() || flatten(commands, target);
            listPositions(commands, target);
            return isDone ? 0 : 1;
        } finally {
            desk.close();
        }
    }

    /** Null if gateways cannot stop the scope by themselves: they do not know which strategy an order belongs to, or the names of accounts. */
    private static @Nullable String killFileName(HaltTrading command) {
        final String shard = command.shard();
        if (command.account() != null) {
            return DisplayNames.isAccountName(command.account()) ? null : "account-" + command.account();
        } else if (shard != null) {
            return shard.contains("/") ? null : "shard-" + shard;
        }
        return command.strategy() == null ? "everything" : null;
    }

    /** A failure here does not change the exit code, because the halt holds. */
    private void afterHalt(CancelConfirmation confirmation, Target target) {
        try {
            gateways.release();
            list(
                    "WARNING: orders may still be open at the venue:",
                    confirmation.await(target, CONFIRMATION_TIMEOUT_NS));
        } catch (IOException e) {
            err.println("WARNING: trading is halted, but the cancellations could not be confirmed: " + e.getMessage());
        }
    }

    private boolean flatten(Commands commands, Target target) {
        try {
            final List<String> failures = Flatten.run(
                    commands.directory().shardsOf(target),
                    shard -> commands.query(cell -> cell.isFlat(shard)),
                    close -> print(commands.execute(close)),
                    commands.timeoutNs());
            list(NOT_CLOSED, failures);
            return failures.isEmpty() && confirm(commands.directory(), target);
        } catch (IOException e) {
            err.println("Trading is halted, but positions may still be open: " + e.getMessage());
            return false;
        }
    }

    private boolean confirm(Directory directory, Target target) {
        final List<HostPort> addresses = new ArrayList<>(gateways.statusAddresses());
        final List<String> failures = new ArrayList<>();
        try {
            if (deploymentFile != null) {
                Deployment.load(deploymentFile)
                        .all(ProcessKind.GATEWAY)
                        .forEach(gateway -> addresses.add(gateway.status()));
            }
            failures.addAll(missingShards(directory, target));
        } catch (RuntimeException e) {
            err.println("WARNING: the cell's file could not be compared with the log: " + e.getMessage());
        }
        final FlatConfirmation venues = FlatConfirmation.query(
                addresses,
                directory.shardsOf(target).stream()
                        .map(Directory.Shard::accountId)
                        .distinct()
                        .toList(),
                shardId -> target.scope() != Scope.SHARD || shardId == target.id(),
                config.timeoutNs());
        failures.addAll(venues.failures());
        list(NOT_CLOSED, failures);
        if (!venues.unreached().isEmpty()) {
            err.println("WARNING: " + venues.warning());
        }
        if (failures.isEmpty()) {
            out.println(target.name() + ": all positions are closed"
                    + (venues.unreached().isEmpty() ? "" : " in the ledger"));
        }
        return failures.isEmpty();
    }

    /** The venue cannot tell the coins of such a spot shard from the account holder's own. */
    private List<String> missingShards(Directory directory, Target target) {
        if (cellFile == null || target.scope() == Scope.SHARD) {
            return List.of();
        }
        return CellConfig.load(cellFile, List.of()).shards().stream()
                .filter(shard -> target.scope() == Scope.TOTAL || shard.accountId() == target.id())
                .filter(shard -> directory.shards().stream().noneMatch(known -> known.id() == shard.id()))
                .map(shard -> "shard " + shard.id() + " is in " + cellFile
                        + ", but not in the log, so its position is unknown. Run apply, and repeat the command")
                .toList();
    }

    private void listPositions(Commands commands, Target target) {
        try {
            list(
                    "These positions stay open, and no stop is sent until lockstep resume:",
                    commands.query(cell -> PositionReport.lines(cell, target)));
        } catch (IOException e) {
            err.println("WARNING: trading is halted, but the open positions could not be listed: " + e.getMessage());
        }
    }

    private void reportGateways(boolean canStopLocally) {
        if (!canStopLocally) {
            err.println(
                    "No gateway was stopped: without the cluster, use kill, kill --account NUMBER or kill --shard.");
            return;
        }
        list("Stopped on this machine, and cancelling their open orders:", gateways.stopped());
        list("NOT REACHED; their orders may still be open at the venue:", gateways.unreached(gatewayPrincipals()));
        err.println("Trading is not halted in the engine. Repeat the command when the cluster responds.");
    }

    private void print(String text) {
        out.println(names.get().in(text));
    }

    private void list(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            err.println(title);
            lines.forEach(line -> err.println("  " + names.get().in(line)));
        }
    }

    private List<String> gatewayPrincipals() {
        if (deploymentFile != null) {
            return Deployment.load(deploymentFile).all(ProcessKind.GATEWAY).stream()
                    .map(DeployedProcess::name)
                    .toList();
        }
        final List<String> names = new ArrayList<>();
        try {
            final Principals principals = config.principals().read();
            for (String name : principals.names()) {
                if (principals.require(name).role() == Role.GATEWAY) {
                    names.add(name);
                }
            }
        } catch (IOException _) {
            err.println("Gateways on other machines are not listed, because the principals file cannot be read.");
        }
        return names;
    }
}
