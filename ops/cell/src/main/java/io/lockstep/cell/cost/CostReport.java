package io.lockstep.cell.cost;

import io.lockstep.cell.cost.CostEstimate.Category;
import io.lockstep.cell.cost.CostEstimate.Item;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An estimate as it is printed, with amounts in USD rounded to cents. The components are the fields of {@code --json}. */
record CostReport(String profile, String priceDate, String priceRegion, List<Section> categories, Section total) {
    /** @param budget per day; null if the profile has none */
    record Section(
            String name,
            BigDecimal daily,
            BigDecimal monthly,
            @Nullable BigDecimal budget,
            boolean overBudget,
            List<Line> items) {
        static Section of(String name, BigDecimal daily, @Nullable BigDecimal budget, List<Item> items) {
            return new Section(
                    name,
                    cents(daily),
                    perMonth(daily),
                    budget == null ? null : cents(budget),
                    budget != null && daily.compareTo(budget) > 0,
                    items.stream().map(Line::of).toList());
        }
    }

    record Line(String name, BigDecimal quantity, BigDecimal price, String unit, BigDecimal daily, BigDecimal monthly) {
        static Line of(Item item) {
            return new Line(
                    item.name(),
                    item.quantity(),
                    item.price(),
                    item.unit(),
                    cents(item.daily()),
                    perMonth(item.daily()));
        }
    }

    static CostReport of(String profile, String priceDate, String priceRegion, CostEstimate estimate) {
        final List<Section> categories = Stream.of(Category.values())
                .map(each -> Section.of(
                        each.label(), estimate.daily(each), estimate.budgets().get(each), estimate.items(each)))
                .toList();
        final BigDecimal budget = estimate.budgets().isEmpty() ? null : estimate.totalBudget();
        return new CostReport(
                profile, priceDate, priceRegion, categories, Section.of("total", estimate.daily(), budget, List.of()));
    }

    String text() {
        final StringBuilder text = new StringBuilder();
        text.append("%s in USD, at list prices of %s in %s%n%n".formatted(profile, priceDate, priceRegion));
        row(text, "", "quantity x price", "a day", "a month", "budget", "");
        categories.forEach(section -> append(text, section));
        append(text, total);
        return text.toString();
    }

    private static void append(StringBuilder text, Section section) {
        final BigDecimal budget = section.budget();
        final String verdict = budget == null ? "" : section.overBudget() ? "OVER BUDGET" : "within budget";
        row(text, section.name(), "", section.daily(), section.monthly(), budget == null ? "none" : budget, verdict);
        for (Line line : section.items()) {
            final String calculation = plain(line.quantity()) + " x " + plain(line.price()) + "/" + line.unit();
            row(text, "  " + line.name(), calculation, line.daily(), line.monthly(), "", "");
        }
    }

    private static void row(StringBuilder text, Object... columns) {
        text.append(String.format(Locale.ROOT, "%-28s %28s %9s %10s %8s  %s", columns)
                        .stripTrailing())
                .append(System.lineSeparator());
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    private static BigDecimal perMonth(BigDecimal daily) {
        return cents(daily.multiply(CostEstimate.DAYS_PER_MONTH));
    }

    private static BigDecimal cents(BigDecimal amount) {
        return amount.setScale(2, RoundingMode.HALF_UP);
    }
}
