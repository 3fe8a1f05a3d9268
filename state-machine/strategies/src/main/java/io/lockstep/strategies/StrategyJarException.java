package io.lockstep.strategies;

import io.lockstep.strategies.check.Finding;
import java.io.Serial;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** A jar of strategies is missing or cannot be used; the message tells people why, and what to do. */
public final class StrategyJarException extends IllegalArgumentException {
    @Serial
    private static final long serialVersionUID = 1;

    /** What the check found; transient, since nobody stores an exception. */
    private final transient List<Finding> findings;

    StrategyJarException(Path jar, List<Finding> findings) {
        super(jar + " cannot be used, because it is not deterministic:"
                + findings.stream().map(finding -> "\n  " + finding).collect(Collectors.joining()));
        this.findings = findings;
    }

    public StrategyJarException(String message) {
        super(message);
        findings = List.of();
    }

    StrategyJarException(String message, Throwable cause) {
        super(message, cause);
        findings = List.of();
    }

    /** What would let members decide differently; empty where something else is wrong. */
    public List<Finding> findings() {
        return findings;
    }
}
