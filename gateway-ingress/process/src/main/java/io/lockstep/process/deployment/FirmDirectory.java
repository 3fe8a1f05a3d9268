package io.lockstep.process.deployment;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Which cell has which accounts and strategies. Processes register it for service discovery, so its fields may only grow.
 *
 * @param name of the firm
 */
public record FirmDirectory(String name, List<Entry> cells) {
    private static final Pattern ACCOUNT_OF_SHARD = Pattern.compile("#([0-9]{1,5})$");

    public record Entry(String name, List<Integer> accounts, List<String> strategies) {}

    public List<String> names() {
        return cells.stream().map(Entry::name).toList();
    }

    /**
     * Finds the cell of a command by what it names.
     *
     * @return empty if it names nothing, or only a shard's number, which every cell has
     * @throws IllegalArgumentException unless exactly one cell has the account or strategy
     */
    public Optional<String> route(@Nullable String shard, @Nullable String account, @Nullable String strategy) {
        final Matcher ofShard = ACCOUNT_OF_SHARD.matcher(shard == null ? "" : shard.strip());
        final String number = ofShard.find() ? ofShard.group(1) : account == null ? null : account.strip();
        if (number != null) {
            final int id = number.matches("[0-9]{1,5}") ? Integer.parseInt(number) : -1;
            return Optional.of(only("the account " + number, cell -> cell.accounts.contains(id)));
        }
        return Optional.ofNullable(strategy)
                .map(wanted -> only(
                        "the strategy " + wanted,
                        cell -> cell.strategies.stream().anyMatch(wanted::equalsIgnoreCase)));
    }

    private String only(String what, Predicate<Entry> has) {
        final List<String> found = cells.stream().filter(has).map(Entry::name).toList();
        if (found.size() != 1) {
            throw new IllegalArgumentException("the deployment file lists " + what + " in "
                    + (found.isEmpty()
                            ? "none of the cells " + String.join(", ", names())
                            : "the cells " + String.join(" and ", found)));
        }
        return found.getFirst();
    }
}
