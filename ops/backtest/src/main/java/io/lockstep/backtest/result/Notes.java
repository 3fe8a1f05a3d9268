package io.lockstep.backtest.result;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Merges notes that are equal, or that differ only in the symbol they name. */
final class Notes {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\d]+(?:[/_-][\\p{L}\\d]+)*");
    private static final String PLACEHOLDER = "\0";

    private Notes() {}

    /** The first occurrence of a note keeps its position and lists the symbols of all. */
    static List<String> merge(List<String> notes, List<String> symbols) {
        final Set<String> known = symbols.stream().map(Notes::normalised).collect(Collectors.toSet());
        final Map<String, Set<String>> symbolsByTemplate = new LinkedHashMap<>();
        for (final String note : notes) {
            final String symbol = WORD.matcher(note)
                    .results()
                    .map(MatchResult::group)
                    .filter(word -> known.contains(normalised(word)))
                    .findFirst()
                    .orElse(PLACEHOLDER);
            symbolsByTemplate
                    .computeIfAbsent(note.replace(symbol, PLACEHOLDER), _ -> new LinkedHashSet<>())
                    .add(symbol);
        }
        return symbolsByTemplate.entrySet().stream()
                .map(each -> each.getKey().replace(PLACEHOLDER, String.join(", ", each.getValue())))
                .toList();
    }

    private static String normalised(String symbol) {
        return symbol.toUpperCase(Locale.ROOT).replaceAll("[/_-]", "");
    }
}
