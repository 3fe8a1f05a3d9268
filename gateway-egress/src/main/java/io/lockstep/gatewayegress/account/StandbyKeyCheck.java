package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import java.util.concurrent.TimeUnit;

/** Tests whether a standby's API key could trade. {@link AccountWatch} tests the lease holder's. */
public final class StandbyKeyCheck {
    /** A gateway that has just connected may be about to get the lease. */
    private static final long FIRST_CHECK_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final AccountGateway gateway;
    private final ProtocolSession session;
    private long nowNs;
    private long dueNs;
    private volatile boolean isUnusable;

    StandbyKeyCheck(AccountGateway gateway, ProtocolSession session) {
        this.gateway = gateway;
        this.session = session;
    }

    public void poll(long newNowNs) {
        nowNs = newNowNs;
        if (gateway.hasLease() || !session.isReady()) {
            isUnusable = false;
            dueNs = nowNs + FIRST_CHECK_NS;
        } else if (nowNs >= dueNs && !session.isHeldUp()) {
            dueNs = nowNs + INTERVAL_NS;
            session.review().keyRights(nowNs, this::onRights);
        }
    }

    /** Not every host reports a key's permissions, so after a failure the balances decide. */
    private void onRights(VenueAnswer<AccountReview.Rights> answer) {
        if (answer instanceof VenueAnswer.Ok<AccountReview.Rights>(var rights)) {
            isUnusable = !rights.mayTrade();
        } else {
            session.balances(
                    nowNs,
                    balances -> isUnusable = balances instanceof VenueAnswer.Refused<?> refused
                            && session.isKeyRejected(refused.code()));
        }
    }

    /** Thread-safe. */
    public boolean isUnusable() {
        return isUnusable;
    }
}
