package io.lockstep.cell.cost;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The cost of a profile, in USD and without rounding.
 *
 * @param budgets per day; empty if the profile has none
 */
record CostEstimate(List<Item> items, Map<Category, BigDecimal> budgets) {
    /** AWS calculates a month as 730 hours. */
    static final BigDecimal DAYS_PER_MONTH =
            BigDecimal.valueOf(730).divide(BigDecimal.valueOf(24), MathContext.DECIMAL64);

    enum Category {
        COMPUTE,
        DATA,
        NETWORK,
        OBSERVABILITY;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param unit of the quantity; {@code price} is for one unit */
    record Item(Category category, String name, BigDecimal quantity, String unit, BigDecimal price, BigDecimal daily) {}

    List<Item> items(Category category) {
        return items.stream().filter(item -> item.category() == category).toList();
    }

    BigDecimal daily(Category category) {
        return sum(items(category));
    }

    BigDecimal daily() {
        return sum(items);
    }

    BigDecimal totalBudget() {
        return budgets.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    boolean isWithinBudget() {
        return budgets.entrySet().stream()
                .allMatch(budget -> daily(budget.getKey()).compareTo(budget.getValue()) <= 0);
    }

    private static BigDecimal sum(List<Item> items) {
        return items.stream().map(Item::daily).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
