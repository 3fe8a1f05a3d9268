package io.lockstep.cell.deploy.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The results of checks, in the order in which they ran. */
public final class Findings {
    /** A failure prevents a process from starting or trading. */
    public enum Level {
        OK,
        WARN,
        FAIL
    }

    /** @param remedy null for a check that passed */
    public record Finding(
            String check,
            Level level,
            String message,
            @Nullable String remedy) {}

    private final List<Finding> all = new ArrayList<>();

    void warn(String check, String message, String remedy) {
        all.add(new Finding(check, Level.WARN, message, remedy));
    }

    void fail(String check, String message, String remedy) {
        all.removeIf(each -> each.level() == Level.OK && each.check().equals(check));
        all.add(new Finding(check, Level.FAIL, message, remedy));
    }

    /** Has no effect if the check has found a problem. */
    void otherwiseOk(String check, String message) {
        if (all.stream().noneMatch(finding -> finding.check().equals(check))) {
            all.add(new Finding(check, Level.OK, message, null));
        }
    }

    void addAll(Findings other, String prefix) {
        other.all.forEach(
                each -> all.add(new Finding(each.check(), each.level(), prefix + each.message(), each.remedy())));
    }

    public List<Finding> all() {
        return List.copyOf(all);
    }

    public boolean hasFailure() {
        return all.stream().anyMatch(finding -> finding.level() == Level.FAIL);
    }

    public void print(Level lowest, Consumer<String> lines) {
        for (final Finding finding : all) {
            if (finding.level().compareTo(lowest) >= 0) {
                lines.accept("%-4s  %-13s  %s".formatted(finding.level(), finding.check(), finding.message()));
                if (finding.remedy() != null) {
                    lines.accept(" ".repeat(21) + "Remedy: " + finding.remedy());
                }
            }
        }
    }
}
