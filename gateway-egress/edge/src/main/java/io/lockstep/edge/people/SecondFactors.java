package io.lockstep.edge.people;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Enrols and verifies users' second factors. Wrong codes have their own lockout, which a correct password does not reset. */
public final class SecondFactors {
    private final People people;
    private final InstantSource clock;
    private final LoginThrottle throttle;
    /** Secrets that were shown to a user but not yet confirmed with a code. */
    private final Map<String, SecondFactor> pending = new HashMap<>();

    SecondFactors(People people, InstantSource clock, LoginThrottle throttle) {
        this.people = people;
        this.clock = clock;
        this.throttle = throttle;
    }

    /** Returns a new secret, which has no effect until it is confirmed. */
    public synchronized String begin(String person) {
        final SecondFactor factor = SecondFactor.random();
        pending.put(person, factor);
        return factor.secret();
    }

    public synchronized boolean isPending(String person) {
        return pending.containsKey(person);
    }

    /** @return the recovery codes; empty if the code does not match the pending secret */
    public synchronized List<String> confirm(String person, String code) {
        final SecondFactor factor = pending.get(person);
        final SecondFactor used = factor == null ? null : factor.use(code, clock.instant());
        if (used == null) {
            return List.of();
        }
        final List<String> recoveryCodes = SecondFactor.randomRecoveryCodes();
        people.putSecondFactor(person, used.withRecoveryCodes(recoveryCodes));
        pending.remove(person);
        return recoveryCodes;
    }

    synchronized void abandon(String person) {
        pending.remove(person);
    }

    /**
     * Uses up a TOTP or recovery code.
     *
     * @throws SignInException if the code is wrong, or the user is locked out
     */
    public synchronized void verify(String person, String code) {
        final long seconds = throttle.secondsToWait(person);
        if (seconds > 0) {
            throw SignInException.locked(seconds);
        }
        final SecondFactor factor = people.secondFactor(person);
        final SecondFactor used = factor == null ? null : factor.use(code, clock.instant());
        if (used == null) {
            throttle.failed(person);
            throw new SignInException(SignInException.Reason.WRONG_CODE);
        }
        throttle.succeeded(person);
        people.putSecondFactor(person, used);
    }
}
