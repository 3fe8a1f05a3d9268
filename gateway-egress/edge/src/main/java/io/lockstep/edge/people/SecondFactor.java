package io.lockstep.edge.people;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A user's TOTP secret and unused recovery codes.
 *
 * @param lastStep the time step of the last accepted code; no code is accepted twice
 */
record SecondFactor(String secret, long lastStep, Set<String> recoveryDigests) {
    private static final int SECRET_BYTES = 20;
    private static final int RECOVERY_CODES = 8;
    private static final int RECOVERY_BYTES = 10;
    private static final int DRIFT_STEPS = 1;

    SecondFactor {
        recoveryDigests = Set.copyOf(recoveryDigests);
    }

    static SecondFactor random() {
        return new SecondFactor(Totp.randomBase32(SECRET_BYTES), 0, Set.of());
    }

    static List<String> randomRecoveryCodes() {
        return Stream.generate(() -> Totp.randomBase32(RECOVERY_BYTES).replaceAll("(.{4})(?=.)", "$1-"))
                .limit(RECOVERY_CODES)
                .toList();
    }

    SecondFactor withRecoveryCodes(List<String> codes) {
        return new SecondFactor(
                secret,
                lastStep,
                codes.stream().map(code -> Tokens.digest(normalised(code))).collect(Collectors.toSet()));
    }

    /** The state after a TOTP or recovery code is used up; null if the code is wrong. */
    @Nullable
    SecondFactor use(String typed, Instant now) {
        final String code = normalised(typed);
        final long current = Totp.step(now);
        for (long step = current + DRIFT_STEPS; step >= current - DRIFT_STEPS && step > lastStep; step--) {
            if (MessageDigest.isEqual(
                    Totp.code(secret, step).getBytes(StandardCharsets.UTF_8), code.getBytes(StandardCharsets.UTF_8))) {
                return new SecondFactor(secret, step, recoveryDigests);
            }
        }
        final Set<String> unused = new HashSet<>(recoveryDigests);
        return unused.remove(Tokens.digest(code)) ? new SecondFactor(secret, lastStep, unused) : null;
    }

    /** Apps show a code as "123 456". */
    private static String normalised(String code) {
        return code.replaceAll("[\\h-]", "").toUpperCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return "SecondFactor";
    }
}
