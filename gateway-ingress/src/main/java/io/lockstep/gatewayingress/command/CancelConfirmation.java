package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.log.OpenAttemptsQueryEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** After a halt: waits until the gateways have confirmed the cancellations, and names those that have not. */
public final class CancelConfirmation {
    private static final int NO_GATEWAY = 65_535;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The engine's response for one account. */
    record OpenAttempts(int accountId, int gatewayId, long count) {}

    private final Desk desk;
    private final Commands commands;

    public CancelConfirmation(Desk desk, Commands commands) {
        this.desk = desk;
        this.commands = commands;
    }

    /** The same for all orders of the cell. */
    public List<String> await(long timeoutNs) throws IOException {
        return await(Target.EVERYTHING, timeoutNs);
    }

    /** @return one line for each account that still has orders of the target at the venue when the timeout expires */
    List<String> await(Target target, long timeoutNs) throws IOException {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        List<String> unconfirmed = query(target);
        while (!unconfirmed.isEmpty() && System.nanoTime() < deadlineNs) {
            LockSupport.parkNanos(POLL_NS);
            unconfirmed = query(target);
        }
        return unconfirmed;
    }

    private List<String> query(Target target) throws IOException {
        final List<String> lines = new ArrayList<>();
        for (int accountId : commands.directory().shards().stream()
                .map(Directory.Shard::accountId)
                .distinct()
                .toList()) {
            desk.told().forget();
            final RejectReason reason = desk.carryOut(desk.begin(new OpenAttemptsQueryEncoder())
                    .accountId(accountId)
                    .scopeKind(Scope.valueOf(target.scope().name()))
                    .scopeId(target.id()));
            if (reason == RejectReason.MALFORMED) {
                throw new IOException("a member runs an older build");
            }
            final OpenAttempts open = desk.told().openAttempts();
            if (open == null || open.accountId != accountId) {
                lines.add("account " + accountId + ": the cluster's response was lost; repeat the command");
            } else if (open.count > 0) {
                lines.add(describe(open));
            }
        }
        return lines;
    }

    private static String describe(OpenAttempts open) {
        return "account " + open.accountId + ": "
                + (open.gatewayId == NO_GATEWAY
                        ? "no gateway is connected to cancel " + open.count
                                + " order(s). Start one, or cancel them at the venue, except for stop orders"
                        : "gateway " + open.gatewayId + " has not confirmed the cancellation of " + open.count
                                + " order(s). Check its log and its connection to the venue");
    }
}
