package io.lockstep.process.deployment;

import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The setting {@code deployment.mode}: where a deployment's orders go. */
public enum Mode {
    PAPER("orders are simulated"),
    TESTNET("orders go to the exchange's test system"),
    LIVE("orders trade real money");

    private final String meaning;

    Mode(String meaning) {
        this.meaning = meaning;
    }

    /** Null for an empty text. The spelling is exact, because it is also the name of the data directory. */
    static @Nullable Mode parse(String text) {
        return text.isEmpty()
                ? null
                : Stream.of(values())
                        .filter(mode -> mode.label().equals(text))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "deployment.mode must be paper, testnet or live, but is \"" + text + '"'));
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String banner() {
        return this + ": " + meaning;
    }
}
