package io.lockstep.edge.people;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Authenticates users: one-time links, which end with the process, and passwords, API keys and sessions, which persist. */
public final class SignIn {
    private static final long LINK_NS = TimeUnit.HOURS.toNanos(24);

    /** A session that nobody used for so long is over. */
    private static final long IDLE_NS = TimeUnit.HOURS.toNanos(2);

    private static final int MAX_SESSIONS = 10_000;

    private static final class Open {
        private final String person;
        private long usedNs = System.nanoTime();

        private Open(String person) {
            this.person = person;
        }
    }

    private final People people;
    private final Map<String, Open> links = new HashMap<>();
    private final Map<String, Open> sessions = new HashMap<>();
    private final LoginThrottle throttle = new LoginThrottle(System::nanoTime);

    private final int maxSessions;

    public SignIn(People people) {
        this(people, MAX_SESSIONS);
    }

    /** @param maxSessions beyond it, a new session ends the least recently used one */
    SignIn(People people, int maxSessions) {
        this.people = people;
        this.maxSessions = maxSessions;
        people.sessions().forEach((secret, person) -> sessions.put(secret, new Open(person)));
    }

    private void keep() {
        final Map<String, String> persons = new HashMap<>();
        sessions.forEach((secret, session) -> persons.put(secret, session.person));
        people.keepSessions(persons);
    }

    /** What lets a person in, once and within a day. */
    public synchronized String invite(String person) {
        links.values().removeIf(link -> isOver(link, LINK_NS));
        final String token = Tokens.draw();
        links.put(Tokens.digest(token), new Open(person));
        return token;
    }

    /** Whether a link still lets somebody in. */
    public synchronized boolean isOpen(String linkToken) {
        final Open link = links.get(Tokens.digest(linkToken));
        return link != null && !isOver(link, LINK_NS);
    }

    /** A new session for whoever has a link that was not used yet; null for any other. */
    public synchronized @Nullable String accept(String linkToken) {
        final Open link = links.remove(Tokens.digest(linkToken));
        return link == null || isOver(link, LINK_NS) ? null : open(link.person);
    }

    /** Seconds that somebody has to wait who guessed too often; 0 is none. */
    public long secondsToWait(String name, String address) {
        final long ofAddress = isShared(address) ? 0 : throttle.secondsToWait("address " + address);
        return Math.max(throttle.secondsToWait("person " + name), ofAddress);
    }

    /** All who come through a tunnel have this machine's own address: none of them makes the others wait. */
    private static boolean isShared(String address) {
        return address.startsWith("127.") || address.equals("0:0:0:0:0:0:0:1");
    }

    /** A new session for somebody with the right password; null otherwise. */
    public @Nullable String accept(String name, String password, String address) {
        final Person person = people.find(name);
        final String hash = person == null || person.passwordHash() == null ? "" : person.passwordHash();
        if (!Passwords.matches(password, hash)) {
            throttle.failed("person " + name);
            if (!isShared(address)) {
                throttle.failed("address " + address);
            }
            return null;
        }
        throttle.succeeded("person " + name);
        return open(name);
    }

    /** From now on this person may come with a password. */
    public void setPassword(String person, String password) {
        people.setPassword(person, Passwords.hash(password));
    }

    /** Keeps somebody out from now on, also with the links and sessions that they have. */
    public synchronized void remove(String person) {
        people.remove(person);
        links.values().removeIf(link -> link.person.equals(person));
        sessions.values().removeIf(session -> session.person.equals(person));
        keep();
    }

    /**
     * A new key for a program.
     *
     * @return the secret, which nobody can ask for again; null where a key has this name already
     */
    public @Nullable String newKey(String name, Session owner, Set<Scope> scopes) {
        if (people.findKey(name) != null) {
            return null;
        }
        final String secret = Tokens.draw();
        people.putKey(new Key(name, owner.person().name(), scopes, Tokens.digest(secret)));
        return name + "." + secret;
    }

    /** What a program with a key may do; null for a wrong one. */
    public @Nullable Session ofKey(String secret) {
        final int point = secret.lastIndexOf('.');
        final Key key = people.findKey(secret.substring(0, Math.max(0, point)));
        if (key == null || !key.digest().equals(Tokens.digest(secret.substring(point + 1)))) {
            return null;
        }
        final Person person = people.find(key.person());
        return person == null
                ? null
                : new Session(
                        person,
                        key.scopes().stream().filter(person.scopes()::contains).collect(Collectors.toSet()));
    }

    private synchronized String open(String person) {
        sessions.values().removeIf(session -> isOver(session, IDLE_NS));
        if (sessions.size() >= maxSessions) {
            final long nowNs = System.nanoTime();
            sessions.values()
                    .remove(Collections.max(
                            sessions.values(), Comparator.comparingLong(session -> nowNs - session.usedNs)));
        }
        final String token = Tokens.draw();
        sessions.put(Tokens.digest(token), new Open(person));
        keep();
        return token;
    }

    private static boolean isOver(Open open, long afterNs) {
        return System.nanoTime() - open.usedNs > afterNs;
    }

    /** Whose session it is; null where it is over or never was. */
    public synchronized @Nullable Session find(String token) {
        final Open open = sessions.get(Tokens.digest(token));
        if (open == null || isOver(open, IDLE_NS)) {
            return null;
        }
        open.usedNs = System.nanoTime();
        final Person person = people.find(open.person);
        return person == null ? null : new Session(person, person.scopes());
    }

    /** Ends a session. */
    public synchronized void end(String token) {
        sessions.remove(Tokens.digest(token));
        keep();
    }
}
