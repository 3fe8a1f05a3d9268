package io.lockstep.simulation.exchange;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** What one market allows an address: weight by minutes; whoever asks on is banned. */
final class ExchangeLimits {
    private static final int OK = 200;
    private static final int TOO_MANY = 429;
    private static final int BANNED = 418;
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long BAN_NS = TimeUnit.MINUTES.toNanos(2);

    /** Two streams that reconnect together can both request the trading rules. */
    private static final int ALLOWED_REPEATS = 1;

    private final int weightPerMinute;

    /** Only a repeated request ignores a ban. Different requests may have left before the first refusal arrived. */
    private final Set<String> refusedInThisBan = new HashSet<>();

    private int repeatsInThisBan;
    private long minute;
    private int used;
    private long bannedUntilNs;
    private long stoppedUntilNs;
    private int askedWhileBanned;

    ExchangeLimits(int weightPerMinute) {
        this.weightPerMinute = weightPerMinute;
    }

    /** @return the status of the answer */
    int ask(long nowNs, String uri, int weight) {
        final long now = Math.floorDiv(nowNs, MINUTE_NS);
        if (now != minute) {
            minute = now;
            used = 0;
        }
        if (nowNs < bannedUntilNs) {
            repeatsInThisBan += refusedInThisBan.add(uri) ? 0 : 1;
            if (repeatsInThisBan > ALLOWED_REPEATS || nowNs < stoppedUntilNs) {
                askedWhileBanned++;
            }
            return BANNED;
        }
        if (nowNs < stoppedUntilNs) {
            bannedUntilNs = nowNs + BAN_NS;
            askedWhileBanned++;
            return BANNED;
        }
        used += weight;
        if (used > weightPerMinute) {
            stoppedUntilNs = (now + 1) * MINUTE_NS;
            return TOO_MANY;
        }
        return OK;
    }

    void ban(long untilNs) {
        bannedUntilNs = untilNs;
        refusedInThisBan.clear();
        repeatsInThisBan = 0;
    }

    int used() {
        return used;
    }

    /** How long to wait after a refusal. */
    long retryAfterSeconds(long nowNs) {
        return TimeUnit.NANOSECONDS.toSeconds(Math.max(bannedUntilNs, stoppedUntilNs) - nowNs) + 1;
    }

    /** Requests that the client sent although a response had required it to wait. */
    int askedWhileBanned() {
        return askedWhileBanned;
    }
}
