package io.lockstep.edge.people;

import io.lockstep.edge.people.PeopleFile.StoredSession;
import io.lockstep.edge.people.SignInException.Reason;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Authenticates users: one-time links, passwords, API keys and sessions. All survive a restart. */
public final class SignIn {

    private static final long IDLE_MILLIS = TimeUnit.HOURS.toMillis(2);
    private static final int MAX_SESSIONS = 10_000;

    private record Open(StoredSession stored, long usedMillis) {}

    private final People people;
    private final InstantSource clock;
    private final int maxSessions;
    private final LoginThrottle throttle;
    private final SecondFactors secondFactors;
    private final SignInLinks links;
    private final Map<String, Session> localKeys = new ConcurrentHashMap<>();
    /** By digest, the least recently used first. */
    private final LinkedHashMap<String, Open> sessions = new LinkedHashMap<>();

    public SignIn(People people) {
        this(people, InstantSource.system(), MAX_SESSIONS);
    }

    /** @param maxSessions beyond it, a new session ends the least recently used one */
    SignIn(People people, InstantSource clock, int maxSessions) {
        this.people = people;
        this.clock = clock;
        links = new SignInLinks(people.file(), clock);
        this.maxSessions = maxSessions;
        throttle = new LoginThrottle(this::nowNs);
        secondFactors = new SecondFactors(people, clock, new LoginThrottle(this::nowNs));
        people.sessions().forEach((digest, stored) -> sessions.put(digest, new Open(stored, clock.millis())));
    }

    private long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(clock.millis());
    }

    public SecondFactors secondFactors() {
        return secondFactors;
    }

    InstantSource clock() {
        return clock;
    }

    /** Creates the token of a sign-in link, which works once and for a day. */
    public synchronized String invite(String person) {
        return links.create(person);
    }

    /** Whether a sign-in link is still valid. */
    public synchronized boolean isOpen(String linkToken) {
        return links.find(linkToken) != null;
    }

    /** Uses up a sign-in link, and returns the new session's secret; null if the link is not valid. */
    public synchronized @Nullable String accept(String linkToken) {
        final String person = links.use(linkToken);
        return person == null ? null : open(person, StoredSession.NO_END);
    }

    /**
     * Signs in with a password, and with a code if the user has a second factor.
     *
     * @return the new session's secret
     * @throws SignInException if the attempt is rejected
     */
    public String accept(String name, String password, @Nullable String code, String address) {
        final long seconds = secondsToWait(name, address);
        if (seconds > 0) {
            throw SignInException.locked(seconds);
        }
        final Person person = people.find(name);
        final String hash = person == null || person.passwordHash() == null ? "" : person.passwordHash();
        if (!Passwords.matches(password, hash)) {
            throttle.failed("person " + name);
            if (!isShared(address)) {
                throttle.failed("address " + address);
            }
            throw new SignInException(Reason.WRONG_PASSWORD);
        }
        throttle.succeeded("person " + name);
        if (people.hasSecondFactor(name)) {
            if (code == null) {
                throw new SignInException(Reason.CODE_REQUIRED);
            }
            secondFactors.verify(name, code);
        }
        return open(name, StoredSession.NO_END);
    }

    /** Opens a session for a user whom the identity provider has authenticated, and returns its secret. */
    public String acceptSingleSignOn(String person, Duration lifetime) {
        return open(person, clock.millis() + lifetime.toMillis());
    }

    /** The remaining lockout after wrong passwords; 0 if there is none. */
    long secondsToWait(String name, String address) {
        final long ofAddress = isShared(address) ? 0 : throttle.secondsToWait("address " + address);
        return Math.max(throttle.secondsToWait("person " + name), ofAddress);
    }

    /** All users of a tunnel have the loopback address, so one of them must not lock the others out. */
    private static boolean isShared(String address) {
        return address.startsWith("127.") || address.equals("0:0:0:0:0:0:0:1");
    }

    public void setPassword(String person, String password) {
        people.setPassword(person, Passwords.hash(password));
    }

    /** Removes a user with all credentials. */
    public synchronized void remove(String person) {
        people.remove(person);
        secondFactors.abandon(person);
        endSessions(person, "");
    }

    /** Ends a user's links and sessions, except the session with this digest. */
    public synchronized void endSessions(String person, String exceptDigest) {
        links.revoke(person);
        sessions.entrySet()
                .removeIf(each -> each.getValue().stored().person().equals(person)
                        && !each.getKey().equals(exceptDigest));
        saveSessions();
    }

    /**
     * Creates an API key.
     *
     * @return the key with its secret, which is not stored; null if the name is taken
     */
    public @Nullable String newKey(String name, String person, Set<Scope> scopes) {
        final String secret = Tokens.draw();
        return people.addKey(new Key(name, person, scopes, Tokens.digest(secret), false)) ? name + "." + secret : null;
    }

    void addLocal(Session session) {
        localKeys.put(session.credential().digest(), session);
    }

    /** Authenticates an API key; null if it is unknown. */
    public @Nullable Session ofKey(String key) {
        final int point = key.lastIndexOf('.');
        return point < 0
                ? localKeys.get(Tokens.digest(key))
                : ofKey(key.substring(0, point), Tokens.digest(key.substring(point + 1)));
    }

    @Nullable
    Session ofKey(String name, String digest) {
        final Key key = people.findKey(name);
        final Person person = key == null ? null : people.find(key.person());
        return key == null || person == null || !key.digest().equals(digest)
                ? null
                : new Session(person, key.scopes(), Credential.of(key));
    }

    private synchronized String open(String person, long endMillis) {
        sessions.values().removeIf(this::hasEnded);
        if (sessions.size() >= maxSessions) {
            sessions.pollFirstEntry();
        }
        final String token = Tokens.draw();
        sessions.put(Tokens.digest(token), new Open(new StoredSession(person, endMillis), clock.millis()));
        saveSessions();
        return token;
    }

    private boolean hasEnded(Open open) {
        return clock.millis()
                > Math.min(open.usedMillis() + IDLE_MILLIS, open.stored().endMillis());
    }

    /** Authenticates a session cookie and restarts its idle timeout; null if the session is unknown or has ended. */
    public @Nullable Session find(String token) {
        return ofSession(Tokens.digest(token));
    }

    synchronized @Nullable Session ofSession(String digest) {
        final Open open = sessions.get(digest);
        if (open == null || hasEnded(open)) {
            return null;
        }
        sessions.putLast(digest, new Open(open.stored(), clock.millis()));
        final Person person = people.find(open.stored().person());
        return person == null ? null : new Session(person, person.scopes(), Credential.ofSession(digest));
    }

    /** Signs out. */
    public synchronized void end(String token) {
        if (sessions.remove(Tokens.digest(token)) != null) {
            saveSessions();
        }
    }

    private void saveSessions() {
        final Map<String, StoredSession> stored = new HashMap<>();
        sessions.forEach((digest, open) -> stored.put(digest, open.stored()));
        people.replaceSessions(stored);
    }
}
