package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.statemachine.engine.order.NotSentCause;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tests regularly whether the venue accepts an account's requests. An open connection does not show that. */
public final class AccountWatch {
    /** An account's warning that contains this is critical. */
    public static final String NO_STOP = "a position may have no stop";

    private static final long PROBE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long RIGHTS_RETRY_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long SLOW_TAKEOVER_NS = TimeUnit.SECONDS.toNanos(15);
    private static final int TOLERATED_FAILURES = 1;

    private final AccountGateway gateway;
    private final ProtocolSession session;
    private final UnreadableItems unreadable;
    private final Refusals refusals;
    private final AccountSurvey survey;
    private final OutsideTrades outsideTrades;
    private final MissedFills missedFills;
    private final StandbyKeyCheck standbyKey;
    private AccountReview.@Nullable Rights rights;
    private String failure = "";
    private int failures;
    private int rightsFailures;
    private long nowNs;
    private long probeNs;
    private long rightsNs;
    private long reconcilingSinceNs;

    AccountWatch(
            AccountGateway gateway,
            ProtocolSession session,
            UnreadableItems unreadable,
            Refusals refusals,
            AccountSurvey survey,
            OutsideTrades outsideTrades,
            MissedFills missedFills) {
        this.missedFills = missedFills;
        this.gateway = gateway;
        this.session = session;
        this.unreadable = unreadable;
        this.refusals = refusals;
        this.survey = survey;
        this.outsideTrades = outsideTrades;
        standbyKey = new StandbyKeyCheck(gateway, session);
    }

    public void poll(long newNowNs) {
        nowNs = newNowNs;
        final boolean isActive = gateway.hasLease() && session.isReady();
        if (!isActive || gateway.isTrading()) {
            reconcilingSinceNs = nowNs;
        }
        if (!isActive) {
            failures = 0;
        } else if (nowNs >= probeNs && !session.isHeldUp()) {
            probeNs = Long.MAX_VALUE;
            if (nowNs >= rightsNs) {
                session.review().keyRights(nowNs, this::onRights);
            } else {
                session.balances(nowNs, this::onProbe);
            }
        }
        if (!gateway.isTrading()) {
            missedFills.reset(nowNs);
        } else if (missedFills.isStreamSilent(nowNs)) {
            session.disconnect(nowNs, "the account's stream delivers no fills");
        }
        survey.poll(nowNs, gateway.isTrading());
    }

    /** Not every host reports a key's permissions, so after a failure the balances decide. */
    private void onRights(VenueAnswer<AccountReview.Rights> answer) {
        if (answer instanceof VenueAnswer.Ok<AccountReview.Rights>(var current)) {
            rights = current;
            rightsFailures = 0;
            onProbe(answer);
            return;
        }
        session.balances(nowNs, balances -> {
            if (balances instanceof VenueAnswer.Ok && ++rightsFailures > TOLERATED_FAILURES) {
                rights = null;
                rightsNs = nowNs + RIGHTS_RETRY_NS;
            }
            onProbe(balances);
        });
    }

    private void onProbe(VenueAnswer<?> answer) {
        failure = switch (answer) {
            case VenueAnswer.Ok<?> _ -> "";
            case VenueAnswer.Refused<?> refused -> refused.code() + " " + refused.message();
            case VenueAnswer.Unknown<?> unknown -> unknown.why();
        };
        failures = answer instanceof VenueAnswer.Ok ? 0 : failures + 1;
        probeNs = nowNs + (failures == 1 ? RETRY_NS : PROBE_NS);
        if (answer instanceof VenueAnswer.Refused<?> refused && session.isKeyRejected(refused.code())) {
            session.disconnect(nowNs, "the venue rejects the API key: " + failure);
        }
    }

    /** Why the lease holder cannot rely on the venue although it is connected; empty if it can. */
    public String problem() {
        if (!gateway.hasLease() || !session.isReady()) {
            return "";
        } else if (failures > TOLERATED_FAILURES) {
            return "queries fail: " + failure;
        } else if (rights != null && !rights.mayTrade()) {
            return "the API key may not trade";
        } else if (nowNs - reconcilingSinceNs > SLOW_TAKEOVER_NS) {
            return "the reconciliation has not finished within 15 s";
        }
        return refusals.keyRejection(nowNs);
    }

    /** The code of {@link AccountGateway#sendObstacle}; 0 is none. */
    int notSentCode(long atNs) {
        final NotSentCause cause = gateway.sendObstacle(atNs);
        return cause == null ? 0 : cause.code();
    }

    List<Integer> obstructedShards(long atNs) {
        return gateway.obstructedShards(atNs);
    }

    /** What needs attention, but does not prevent trading. A text stays the same while its cause lasts. */
    public List<String> warnings() {
        if (!gateway.hasLease()) {
            return List.of();
        }
        return Stream.of(
                        Stream.ofNullable(rights)
                                .flatMap(each -> each.expiryWarning(Instant.ofEpochSecond(0, nowNs)).stream()),
                        unreadable.warnings(),
                        survey.outsideTheCell().stream(),
                        outsideTrades.warnings(nowNs))
                .flatMap(each -> each)
                .toList();
    }

    public StandbyKeyCheck standbyKey() {
        return standbyKey;
    }

    public AccountSurvey survey() {
        return survey;
    }
}
