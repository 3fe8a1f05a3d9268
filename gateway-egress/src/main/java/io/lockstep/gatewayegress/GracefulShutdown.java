package io.lockstep.gatewayegress;

import io.lockstep.gatewayegress.account.AccountShutdown;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On SIGTERM or Ctrl-C: cancels the open orders that no standby gateway will take over, places the backstops that the engine requests in
 * their place, and logs every other order that stays open.
 */
public final class GracefulShutdown {
    /** The setting {@code on-shutdown}. */
    public enum Policy {
        CANCEL,
        KEEP
    }

    /** The gateway's connection to the engine. */
    public interface Engine {
        void renewLeases();

        /** Whether no response is due. Requests that earlier reports have caused precede the response to a renewal. */
        boolean hasResponded();
    }

    private static final Logger LOG = LoggerFactory.getLogger(GracefulShutdown.class);
    private static final long CANCEL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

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
     * Drives the gateway until the venue has confirmed the cancellations and backstops, or the timeout expires.
     *
     * @return the lines that were logged about orders that stay open
     */
    public List<String> run(Engine engine, Runnable poll, LongSupplier clockNs) {
        if (accounts.stream().anyMatch(account -> account.plan == Plan.CANCEL)) {
            settle(engine, poll, clockNs);
        }
        final List<String> lines = new ArrayList<>();
        for (Account account : accounts) {
            account.shutdown.finish();
            final List<String> open = account.shutdown.openOrders();
            if (open.isEmpty()) {
                LOG.info("account {}: no order is left open at the venue, except backstops", account.id);
            } else {
                lines.add("account " + account.id + ": " + open.size() + " order(s) stay open at the venue "
                        + account.plan.why + ": " + String.join("; ", open));
                LOG.warn("{}", lines.getLast());
            }
        }
        return lines;
    }

    /** The first renewal reports the accounts as blocked, so that the engine gives up no backstop for an exit. */
    private void settle(Engine engine, Runnable poll, LongSupplier clockNs) {
        final long deadlineNs = clockNs.getAsLong() + CANCEL_TIMEOUT_NS;
        boolean isResponsive = awaitRequests(engine, poll, clockNs);
        do {
            while (isCancelling() && clockNs.getAsLong() < deadlineNs) {
                poll.run();
            }
            accounts.forEach(account -> account.shutdown.finish());
            poll.run(); // writes the reports before the renewal
            isResponsive = isResponsive && awaitRequests(engine, poll, clockNs);
        } while (isCancelling() && clockNs.getAsLong() < deadlineNs);
    }

    private static boolean awaitRequests(Engine engine, Runnable poll, LongSupplier clockNs) {
        final long deadlineNs = clockNs.getAsLong() + RESPONSE_TIMEOUT_NS;
        engine.renewLeases();
        while (!engine.hasResponded() && clockNs.getAsLong() < deadlineNs) {
            poll.run();
        }
        return engine.hasResponded();
    }

    private boolean isCancelling() {
        return accounts.stream().anyMatch(account -> account.plan == Plan.CANCEL && account.shutdown.hasOpenOrders());
    }
}
