package io.lockstep.statemachine.hosting;

import org.jspecify.annotations.Nullable;

/**
 * One call of {@code because}, {@code above}, {@code below} or {@code log}.
 *
 * @param name the signal's name, or the text of a log line
 * @param relation null for a log line
 */
public record Signal(String name, double value, @Nullable Relation relation, double threshold) {
    /** Such as {@code RSI 28.4}. */
    public String text() {
        return relation == null ? name : name + " " + Relation.text(value);
    }

    /** Such as {@code RSI was 45 and had to be below 30}. */
    public String sentence() {
        return relation == null || relation == Relation.NONE
                ? text()
                : name + " was " + Relation.text(value) + " and had to be " + relation.condition(threshold);
    }
}
