package io.lockstep.archivetools.statement;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;

/** The tables of a statement. */
public enum Listing {
    METRICS("Metrics", ""),
    STRATEGIES("PnL by strategy", "strategies"),
    INSTRUMENTS("Results by instrument", ""),
    DAYS("Days", ""),
    POSITIONS("Positions", "positions"),
    BALANCES("Balances", "balances"),
    TRANSFERS("Transfers", "transferList"),
    FEES("Fees", "feeList"),
    FUNDING("Funding", "fundingList"),
    TRADES("Trades", "tradeList"),
    FILLS("Fills", "fillList");

    private final String title;
    private final String field;

    Listing(String title, String field) {
        this.title = title;
        this.field = field;
    }

    /** @throws IllegalArgumentException that lists the names */
    public static Listing parse(String name) {
        return Stream.of(values())
                .filter(each -> each.toString().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the table must be one of " + Arrays.toString(values()) + ", but is \"" + name + '"'));
    }

    String title() {
        return title;
    }

    /** Its name in JSON; empty for a table that is among the shared metrics. */
    String field() {
        return field;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
