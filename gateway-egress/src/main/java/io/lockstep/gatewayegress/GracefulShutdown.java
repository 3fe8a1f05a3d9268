package io.lockstep.gatewayegress;

import io.lockstep.gatewayegress.account.AccountShutdown;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On SIGTERM or Ctrl-C: cancels the open orders that no standby gateway will take over, waits for the backstops that are due,
 * and logs every other order that stays open and every position that lacks its backstop.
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

    /** The engine requests a backstop within 2 s of a change. The rest of the timeout is for requests in flight. */
    private static final long BACKSTOPS_DUE_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private enum Plan {
        HAND_OVER("for the standby gateway"),
        KEEP("without a gateway, because on-shutdown is KEEP or this is a planned restart"),
        CANCEL("without a gateway, because the venue did not confirm their cancellation in time");

        private final String why;

        Plan(String why) {
            this.why = why;
        }
    }

    private record Account(int id, AccountShutdown shutdown, Plan plan) {
        boolean awaitsVenue() {
            return shutdown.isMovingBackstop() || (plan == Plan.CANCEL && shutdown.hasOpenOrders());
        }

        boolean lacksBackstop() {
            return !shutdown.uncoveredPositions().orElse(List.of()).isEmpty();
        }
    }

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
     * @return the lines that were logged about open orders and uncovered positions
     */
    public List<String> run(Engine engine, Runnable poll, LongSupplier clockNs) {
        if (!accounts.isEmpty()) {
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
            }
            final Optional<List<String>> uncovered = account.shutdown.uncoveredPositions();
            if (uncovered.isEmpty()) {
                LOG.info(
                        "account {}: the engine did not list the positions, so their backstops are not verified",
                        account.id);
            } else if (!uncovered.get().isEmpty()) {
                lines.add("account " + account.id + ": " + uncovered.get().size()
                        + " position(s) lack their backstop until a gateway trades again: "
                        + String.join("; ", uncovered.get()));
            }
        }
        lines.forEach(line -> LOG.warn("{}", line));
        return lines;
    }

    /** The first renewal reports the accounts that cancel as blocked, so that the engine gives up no backstop for an exit. */
    private void settle(Engine engine, Runnable poll, LongSupplier clockNs) {
        final long startNs = clockNs.getAsLong();
        final BooleanSupplier isLate = () -> clockNs.getAsLong() - startNs >= BACKSTOPS_DUE_NS;
        final BooleanSupplier isPending = () -> clockNs.getAsLong() - startNs < CANCEL_TIMEOUT_NS
                && accounts.stream()
                        .anyMatch(each -> each.awaitsVenue() || (!isLate.getAsBoolean() && each.lacksBackstop()));
        boolean isResponsive = awaitRequests(engine, poll, clockNs);
        boolean wasPending;
        do {
            final long roundEndNs = clockNs.getAsLong() + ROUND_NS;
            while (isPending.getAsBoolean() && clockNs.getAsLong() < roundEndNs) {
                poll.run();
            }
            if (isLate.getAsBoolean()) {
                accounts.forEach(account -> account.shutdown.keepBackstops());
            }
            accounts.forEach(account -> account.shutdown.finish());
            poll.run(); // writes the reports before the renewal
            wasPending = isPending.getAsBoolean(); // a confirmation behind the renewal needs another round

            isResponsive = isResponsive && awaitRequests(engine, poll, clockNs);
        } while (wasPending || isPending.getAsBoolean());
    }

    private boolean awaitRequests(Engine engine, Runnable poll, LongSupplier clockNs) {
        final long deadlineNs = clockNs.getAsLong() + RESPONSE_TIMEOUT_NS;
        accounts.forEach(account -> account.shutdown.queryPositions());
        engine.renewLeases();
        while (!engine.hasResponded() && clockNs.getAsLong() < deadlineNs) {
            poll.run();
        }
        return engine.hasResponded();
    }
}
