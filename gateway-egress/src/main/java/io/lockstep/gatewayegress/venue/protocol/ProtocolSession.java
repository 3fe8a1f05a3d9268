package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.codecs.wire.WireKind;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.SessionFigures;
import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget.Use;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.Channel;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.RestAnswer;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What the sessions of all venues share: the life of the connection, the venue's clock and limits, the requests that wait
 * for an answer, and the journal of everything said. A venue's own session writes its requests and reads what comes.
 */
public abstract class ProtocolSession extends LoggedQueries implements VenueSession, VenueWire.Listener {
    private static final String BANNED = Rejections.explain(Rejections.FORBIDDEN, "");

    protected final JournalledWire wire;
    protected final Anomalies anomalies;
    protected final FieldWatch fields;
    protected final VenueClock clock;
    protected final RequestBudget budget;
    protected final RequestLine line;
    protected final PendingRequests pending;
    protected final SecondLook secondLook;
    protected final SessionLife life;
    private final Skipping skipping = new Skipping();
    private final MessageParser messages = new MessageParser();
    private final VenueProtocol protocol;
    private final VenueKey key;
    private final AddressLimits address;
    private final WireSecrets secrets;
    private final TimeQuestions timeQuestions;
    private long nowNs;

    @SuppressWarnings("this-escape") // the wire tells nothing before it is told to open something
    protected ProtocolSession(
            SessionSettings settings,
            VenueProtocol protocol,
            VenueKey key,
            VenueWire.Opener wires,
            WireJournal journal,
            Listener listener) {
        super(new QueryFailures(settings.venue()));
        this.protocol = protocol;
        this.key = key;
        address = settings.address();
        secrets = new WireSecrets(key.apiKey());
        wire = new JournalledWire(wires.open(this), journal, secrets);
        anomalies = new Anomalies(wire::anomaly);
        fields = new FieldWatch(anomalies);
        clock = new VenueClock(settings.maxClockDifferenceNs());
        budget = protocol.budget(settings.areLimitsDocumented(), settings.address());
        line = new RequestLine(budget, clock, protocol.pace().budgetNs());
        pending = new PendingRequests(settings.answerTimeoutNs(), anomalies);
        secondLook = new SecondLook(listener);
        life = new SessionLife(protocol, clock, budget, wire, new Owner(listener));
        timeQuestions = new TimeQuestions(protocol.timeQuestion(), clock, budget, fields, wire, anomalies);
    }

    private final class Owner implements SessionLife.Owner {
        private final Listener listener;
        private boolean isUp;

        Owner(Listener listener) {
            this.listener = listener;
        }

        @Override
        public void onUp() {
            isUp = true;
            listener.onReady();
        }

        @Override
        public void onDown(String why, boolean answersAreLost) {
            if (answersAreLost) {
                pending.loseAll(why);
                line.loseAll(why);
            }
            if (isUp) {
                isUp = false;
                listener.onDown();
            }
        }

        @Override
        public boolean isIdle() {
            return pending.isEmpty() && line.isEmpty();
        }
    }

    /** What can be asked about how the account is set. */
    public abstract AccountReview review();

    /**
     * @param documents valid only during this call
     * @throws IOException where it is not what the venue sends
     */
    protected abstract void onDocuments(long atNs, Channel channel, List<FlatJson> documents) throws IOException;

    /** Of a symbol that is not listed any more the venue knows no order. */
    protected final Consumer<VenueAnswer<VenueOrder>> orUnknown(Consumer<VenueAnswer<VenueOrder>> then) {
        return answer -> then.accept(
                answer instanceof VenueAnswer.Refused<VenueOrder>(var code, var message) && isUnlisted(code)
                        ? new VenueAnswer.Refused<>(unknownOrderCode(), message)
                        : answer);
    }

    /** What happens from here on happens now. */
    @Override
    protected final void at(long newNowNs) {
        nowNs = newNowNs;
        wire.at(newNowNs);
    }

    /** When whatever happens now happens. */
    public final long nowNs() {
        return nowNs;
    }

    /** Asks when there is budget, and at once where there is. */
    public final <T> void ask(long atNs, Use use, int weight, Consumer<VenueAnswer<T>> then, LongConsumer send) {
        ask(atNs, use, weight, null, then, send);
    }

    /** The same for an endpoint that may have a rate limit of its own. */
    public final <T> void ask(
            long atNs,
            Use use,
            int weight,
            @Nullable EndpointLimit limit,
            Consumer<VenueAnswer<T>> then,
            LongConsumer send) {
        at(atNs);
        if (use == Use.QUERY && isBanned()) {
            then.accept(new VenueAnswer.Unknown<>(BANNED));
        } else {
            line.ask(atNs, life.isUp(), use, weight, limit, then, send);
        }
    }

    private boolean isBanned() {
        return nowNs < address.bannedUntilNs;
    }

    /** Signs all further requests with another key, and reconnects in the next idle moment to authenticate with it. */
    public final void rotateKey(long atNs, VenueKey next) {
        secrets.add(next.apiKey());
        key.replaceWith(next);
        life.reconnectSoon(atNs, "the key was rotated");
    }

    /** Ends the connection. The next logon tests the key, which a venue does not check again on an open connection. */
    public final void disconnect(long atNs, String why) {
        life.end(atNs, why);
    }

    @Override
    public final boolean isReady() {
        return life.isUp();
    }

    /** Whether the rate limits allow an order now. */
    public final RequestBudget.Verdict previewOrder(long nowNs) {
        return line.previewOrder(nowNs);
    }

    @Override
    public final boolean isHeldUp() {
        return !line.isEmpty();
    }

    @Override
    public final void setTakingOver(boolean isTakingOver) {
        budget.setTakingOver(isTakingOver);
    }

    /** An adapter reads each item of a list through it. */
    public final Skipping skipping() {
        return skipping;
    }

    @Override
    public final void skipUnreadable(Skipping.Listener listener) {
        skipping.setListener(listener);
    }

    /** What the venue sent that is not in its documents. */
    public final Anomalies anomalies() {
        return anomalies;
    }

    @Override
    public final SessionFigures figures(long atNs) {
        return new SessionFigures(
                life.isUp(),
                life.condition(),
                clock.offsetNs(),
                clock.roundTripNs(),
                budget.usedWeight(clock.venueNs(atNs)),
                budget.weightLimit(),
                line.waited(),
                budget.refusedOrders(),
                budget.stops(),
                life.ends(),
                life.renewals(),
                anomalies.total(),
                anomalies.byKind());
    }

    @Override
    public void onTimer(long newNowNs) {
        at(newNowNs);
        pending.expire(newNowNs);
        if (isBanned()) {
            line.loseQueries(BANNED);
            clock.extend(newNowNs);
        } else {
            timeQuestions.onTimer(newNowNs);
        }
        life.onTimer(newNowNs);
        if (life.isUp()) {
            line.poll(newNowNs);
            secondLook.onTimer(newNowNs);
        }
    }

    @Override
    public final void close() {
        wire.close();
    }

    // What the wire tells

    @Override
    public void onOpened(long atNs, Channel channel) {
        at(atNs);
        wire.received(WireKind.OPENED, channel, "");
        life.onOpened(atNs, channel);
    }

    @Override
    public final void onClosed(long atNs, Channel channel) {
        at(atNs);
        wire.received(WireKind.CLOSED, channel, "");
        life.onClosed(atNs, channel);
    }

    @Override
    public final void onFailed(long atNs, Channel channel, int status, String cause) {
        at(atNs);
        life.onFailed(atNs, status, cause);
    }

    @Override
    public final void onPinged(long atNs, Channel channel) {
        at(atNs);
        wire.received(WireKind.PINGED, channel, "");
        life.onHeard(atNs, channel);
    }

    @Override
    public final void onText(long atNs, Channel channel, CharSequence text) {
        at(atNs);
        wire.received(WireKind.RECEIVED, channel, text);
        life.onHeard(atNs, channel);
        if (protocol.isPong(text)) {
            return;
        }
        try {
            onDocuments(atNs, channel, messages.parse(text));
        } catch (IOException e) {
            anomalies.add(Anomalies.Kind.NOT_JSON, String.valueOf(e.getMessage()));
            secondLook.want();
        }
    }

    @Override
    public void onRest(long atNs, long requestId, RestAnswer answer) {
        at(atNs);
        wire.answered(requestId, answer);
        if (answer.status() == Rejections.FORBIDDEN && !answer.body().startsWith("{")) {
            address.bannedUntilNs = atNs + protocol.banNs();
        }
        if (!timeQuestions.onRest(atNs, requestId, answer)) {
            pending.onRest(requestId, answer.status(), answer.body());
        }
    }
}
