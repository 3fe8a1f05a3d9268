package io.lockstep.backtest.search;

import java.util.List;
import java.util.Map;

/**
 * The results of every {@code count}-th combination of a search, beginning with number {@code index}.
 *
 * @param fromNs of its last trial, as is {@code toNs}
 * @param trials in the order of their numbers
 * @param digests of its inputs, by their names for the user; empty unless the search is split
 */
public record SearchPart(
        int index,
        int count,
        String asset,
        long fromNs,
        long toNs,
        List<Trial> trials,
        List<String> warnings,
        Map<String, String> digests) {}
