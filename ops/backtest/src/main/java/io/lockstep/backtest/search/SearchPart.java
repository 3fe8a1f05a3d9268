package io.lockstep.backtest.search;

import java.util.List;

/**
 * The results of every {@code count}-th combination of a search, beginning with number {@code index}.
 *
 * @param fromNs of its last trial, as is {@code toNs}
 * @param trials in the order of their numbers
 */
public record SearchPart(
        int index, int count, String asset, long fromNs, long toNs, List<Trial> trials, List<String> warnings) {}
