package io.lockstep.gatewayegress;

import io.lockstep.gatewayegress.account.AccountShutdown;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On SIGTERM or Ctrl-C: cancels the open orders that no standby gateway will take over, and logs every order that stays open. */
public final class GracefulShutdown {
    /** The setting {@code on-shutdown}. */
    public enum Policy {
        CANCEL,
        KEEP
    }

    private static final Logger LOG = LoggerFactory.getLogger(GracefulShutdown.class);
    private static final long CANCEL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private enum Plan {
        HAND_OVER("for the standby gateway"),
        KEEP("without a gateway, because on-shutdown is KEEP or this is a planned restart"),
        CANCEL("without a gateway, because the venue did not confirm their cancellation in time");

        private final String why;

        Plan(String why) {
            this.why = why;
        }
    }

    private record Account(int id, AccountShutdown shutdown, Plan plan) {}

    private final Policy policy;
    private final List<Account> accounts = new ArrayList<>();

    public GracefulShutdown(Policy policy) {
        this.policy = policy;
    }

    /** Adds an account for whose orders this gateway is responsible. */
    public void add(int accountId, AccountShutdown shutdown, boolean hasStandby) {
        final Plan alone = policy == Policy.CANCEL ? Plan.CANCEL : Plan.KEEP;
        final Plan plan = hasStandby ? Plan.HAND_OVER : alone;
        accounts.add(new Account(accountId, shutdown, plan));
        if (plan == Plan.CANCEL) {

            shutdown.cancelOrders();
        }
    }

    /**
     * Drives the gateway until the venue has confirmed the cancellations, or the timeout expires.
     *
     * @return the lines that were logged about orders that stay open
     */
    public List<String> run(Runnable poll, LongSupplier clockNs) {
        final long deadlineNs = clockNs.getAsLong() + CANCEL_TIMEOUT_NS;
        while (isCancelling() && clockNs.getAsLong() < deadlineNs) {
            poll.run();
        }
        final List<String> lines = new ArrayList<>();
        for (Account account : accounts) {
            account.shutdown.finish();
            final List<String> open = account.shutdown.openOrders();
            if (open.isEmpty()) {
                LOG.info("account {}: no order is left open at the venue", account.id);
            } else {
                lines.add("account " + account.id + ": " + open.size() + " order(s) stay open at the venue "
                        + account.plan.why + ": " + String.join("; ", open));
                LOG.warn("{}", lines.getLast());
            }
        }
        return lines;
    }

    private boolean isCancelling() {
        return accounts.stream().anyMatch(account -> account.plan == Plan.CANCEL && account.shutdown.hasOpenOrders());
    }
}
