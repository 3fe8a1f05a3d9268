package io.lockstep.firmrisk.budget;

import java.util.List;

/**
 * The service's {@code /status}. Amounts are decimal numbers in the currency.
 *
 * @param active whether this process grants the budgets; otherwise it stands by
 * @param warnings why budgets are withheld or cannot rise, and what is not counted
 */
public record FirmStatus(boolean active, String currency, List<Limit> limits, List<Cell> cells, List<String> warnings) {
    /**
     * @param unmanaged held at the venues beyond the cells' positions, and so not available for budgets
     * @param used by all cells, including open orders
     * @param granted the sum of all budgets
     */
    public record Limit(String kind, String name, String limit, String unmanaged, String used, String granted) {}

    public record Cell(String name, boolean reachable, boolean budgetValid, List<Integer> accounts) {}
}
