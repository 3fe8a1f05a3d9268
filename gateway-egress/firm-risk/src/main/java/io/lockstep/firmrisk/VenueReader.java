package io.lockstep.firmrisk;

import io.lockstep.firmrisk.budget.BudgetKeeper;
import io.lockstep.gatewayegress.BlockingSession;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.statemachine.engine.market.Venue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads one account's balances and positions on a thread of its own, with a key that must not be able to trade. */
final class VenueReader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VenueReader.class);
    private static final Duration RETRY = Duration.ofSeconds(2);

    private record Reading(List<VenueBalance> balances, List<VenuePosition> positions) {}

    private final GatewayConfig config;
    private final GatewayConfig.Account account;
    private final Duration interval;
    private final AtomicReference<@Nullable Reading> latest = new AtomicReference<>();
    private final Thread thread;
    private volatile boolean isRunning = true;
    private String lastError = "";

    VenueReader(GatewayConfig config, GatewayConfig.Account account, Duration interval) {
        this.config = config;
        this.account = account;
        this.interval = interval;
        thread = Thread.ofPlatform().daemon().name("account-" + account.id()).start(this::run);
    }

    private void run() {
        while (isRunning) {
            try (BlockingSession session = new BlockingSession(config, account)) {
                session.connect(List.of());
                if (config.environment() == GatewayConfig.Environment.LIVE) {
                    requireReadOnly(rights(session));
                }
                while (isRunning) {
                    latest.set(new Reading(
                            session.ask("balances", ProtocolSession::balances),
                            session.ask("positions", ProtocolSession::positions)));
                    lastError = "";
                    session.pause(interval);
                }
            } catch (IOException | RuntimeException e) {
                onError(String.valueOf(e.getMessage()));
            }
        }
    }

    private void onError(String error) {
        if (isRunning && !error.equals(lastError)) {
            LOG.warn("cannot read account {}: {}", account.id(), error);
        }
        // A failure that persists must not use up the venue's rate limit, which the gateways may share.
        LockSupport.parkNanos((lastError.isEmpty() ? RETRY : interval).toNanos());
        lastError = error;
    }

    private AccountReview.Rights rights(BlockingSession session) throws IOException {
        final AccountReview.Rights rights = session.ask(
                "permissions", (venue, nowNs, then) -> venue.review().rights(nowNs, then));
        return rights.isOfKey() ? rights : account.adapter().inspector(session).keyRights();
    }

    static void requireReadOnly(AccountReview.Rights rights) throws IOException {
        if (rights.mayTrade() || rights.mayWithdraw()) {
            throw new IOException("its key may " + (rights.mayWithdraw() ? "withdraw" : "trade")
                    + ": put a read-only key into risk.accounts");
        }
    }

    void poll(BudgetKeeper keeper, long nowNs) {
        final Reading reading = latest.getAndSet(null);
        if (reading != null) {
            keeper.onHoldings(
                    account.id(), Venue.valueOf(account.venue().name()), reading.balances, reading.positions, nowNs);
        }
    }

    @Override
    public void close() {
        isRunning = false;
        thread.interrupt();
    }
}
