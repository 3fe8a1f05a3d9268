package io.lockstep.commands.validation;

import io.lockstep.codecs.DisplayNames;
import io.lockstep.codecs.Unit;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.InvalidCommandException.Kind;
import io.lockstep.commands.ScopedCommand;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the values of one command with {@link Unit}, resolves its names, and collects its warnings. */
final class Arguments {
    static final Unit COUNT = new Unit(Unit.Kind.COUNT, 0, "");

    /** Numbers are 16 bits wide in the log, and the highest stands for none. */
    private static final int MAX_ID = 65_534;

    private static final Pattern EXPONENT = Pattern.compile("-?[0-9]{1,20}(?:\\.[0-9]{0,20})?[eE][+-]?[0-9]{1,2}");

    private final Conventions conventions;
    private final List<String> warnings = new ArrayList<>();

    Arguments(Conventions conventions) {
        this.conventions = conventions;
    }

    String label(String field) {
        return conventions.label(field);
    }

    List<String> warnings() {
        return warnings;
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    long parse(String field, String text, Unit unit, long min, long max) {
        return parse(field, label(field), text, unit, min, max);
    }

    private long parse(String field, String name, String text, Unit unit, long min, long max) {
        try {
            return unit.parse(name, text, min, max);
        } catch (IllegalArgumentException e) {
            throw new InvalidCommandException(
                    Kind.INVALID_VALUE, field, String.valueOf(e.getMessage()), remedy(text, unit, min));
        }
    }

    private static String remedy(String text, Unit unit, long min) {
        if (text.startsWith("-") && min >= 0) {
            return "Write the value without a sign.";
        } else if (text.indexOf(',') >= 0) {
            return "Use a decimal point and no thousands separator, as in 1000.5.";
        } else if (EXPONENT.matcher(text).matches()) {
            return "Write " + new BigDecimal(text).stripTrailingZeros().toPlainString() + ", without an exponent.";
        } else if (min > 0 && text.matches("0+\\.?0*")) {
            return "Give a larger value: zero never stands for an absent one.";
        }
        return "Correct the value" + (unit.kind() == Unit.Kind.COUNT ? "." : " or its unit.");
    }

    /** Messages use 0 for a value that is absent, so a given 0 must not reach them. */
    long positiveOrAbsent(String field, @Nullable String text, Unit unit) {
        return text == null ? 0 : parse(field, text, unit, 1, Long.MAX_VALUE);
    }

    long nonZero(String field, String text, Unit unit) {
        final long value = parse(field, text.replaceFirst("^\\+(?=[0-9])", ""), unit, Long.MIN_VALUE, Long.MAX_VALUE);
        if (value == 0) {
            throw invalid(field, "must not be 0", "Give the difference: venue less ledger.");
        }
        return value;
    }

    int id(String field, String text) {
        return (int) parse(field, text, COUNT, 0, MAX_ID);
    }

    /** Queries the directory only for a name. */
    int accountId(String nameOrNumber, CellQueries cell) {
        return DisplayNames.isAccountName(nameOrNumber)
                ? cell.directory().accountId(nameOrNumber)
                : id("account", nameOrNumber);
    }

    /**
     * Parses a strategy parameter or a limit.
     *
     * @param name of the parameter or limit, for messages
     */
    long setting(String field, String name, String text, Unit unit, long min, long max) {
        final Unit assumed = unit.kind() == Unit.Kind.DURATION ? conventions.settingDurations() : unit;
        final long value = parse(field, name, text, assumed, min, max);
        checkUnit(field, name, text, assumed);
        return value;
    }

    /** 0 if it is absent. An interface that assumes seconds names them in its options, and needs no warning. */
    long orderDuration(String field, @Nullable String text, long maxNs) {
        if (text == null) {
            return 0;
        }
        final Unit assumed = conventions.orderDurations();
        if (!assumed.equals(Unit.SECONDS)) {
            checkUnit(field, label(field), text, assumed);
        }
        return parse(field, text, assumed, 1, maxNs);
    }

    private void checkUnit(String field, String name, String text, Unit assumed) {
        assumed.warning(name, text).ifPresent(warning -> {
            if (conventions.isStrict()) {
                throw new InvalidCommandException(
                        Kind.INVALID_VALUE,
                        field,
                        name + " must have a unit, but is " + text,
                        "Write it as in 500ms or 2s.");
            }
            warnings.add(warning);
        });
    }

    /** Queries the directory only for a name, so that halting everything needs no query. */
    Target target(ScopedCommand command, CellQueries cell) {
        final String shard = command.shard();
        final String account = command.account();
        final String strategy = command.strategy();
        if (Stream.of(shard, account, strategy).filter(Objects::nonNull).count() > 1) {
            throw new InvalidCommandException(
                    Kind.INVALID_VALUE,
                    null,
                    label("shard") + ", " + label("account") + " and " + label("strategy") + " cannot be combined",
                    "Give one of them, or none for the whole cell.");
        } else if (shard != null) {
            return Target.of(cell.directory().shard(shard));
        } else if (strategy != null) {
            return Target.of(cell.directory().anyStrategy(strategy));
        }
        return account == null ? Target.EVERYTHING : Target.account(accountId(account, cell));
    }

    void exclude(String field, @Nullable Object value, String otherField, @Nullable Object otherValue) {
        if (value != null && otherValue != null) {
            throw invalid(field, "cannot be combined with " + label(otherField), "Remove one of the two.");
        }
    }

    String require(String field, @Nullable String value, String requiredBy) {
        return require(field, value, requiredBy, "");
    }

    /** @param alternative continues the remedy */
    String require(String field, @Nullable String value, String requiredBy, String alternative) {
        if (value == null) {
            throw new InvalidCommandException(
                    Kind.MISSING_FIELD,
                    field,
                    label(field) + " is required for " + requiredBy,
                    "Add " + label(field) + alternative + ".");
        }
        return value;
    }

    /** @param rule continues the field's name, as in: must be positive, but is "-1" */
    InvalidCommandException invalid(String field, String rule, String remedy) {
        return new InvalidCommandException(Kind.INVALID_VALUE, field, label(field) + " " + rule, remedy);
    }

    static InvalidCommandException needsLevel(String what, int needed, Directory directory) {
        return new InvalidCommandException(
                Kind.INVALID_VALUE,
                null,
                what + " needs behaviour level " + needed + ", but the cell is at level " + directory.level(),
                "Run this build on all members, then run lockstep command upgrade.");
    }

    boolean isStrict() {
        return conventions.isStrict();
    }
}
