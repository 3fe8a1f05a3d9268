package io.lockstep.marketfiles.text;

import java.time.Month;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Months as spreadsheets of several languages write them, long and short. */
final class MonthNames {
    /** The packaged runtime contains only the locales that ops/package/build lists. */
    static final List<Locale> LANGUAGES =
            List.of(Locale.ENGLISH, Locale.GERMAN, Locale.FRENCH, Locale.ITALIAN, Locale.of("es"), Locale.of("pt"));

    private static final Map<String, Integer> NUMBERS = new HashMap<>();

    static {
        for (final Locale language : LANGUAGES) {
            for (final Month month : Month.values()) {
                for (final TextStyle style : List.of(TextStyle.FULL, TextStyle.SHORT)) {
                    final String name = month.getDisplayName(style, language).replace(".", "");
                    NUMBERS.putIfAbsent(name.toLowerCase(Locale.ROOT), month.getValue());
                }
            }
        }
        NUMBERS.putIfAbsent("sept", Month.SEPTEMBER.getValue());
    }

    private MonthNames() {}

    /** @param name in small letters, without a point; @return 0 if it is none */
    static int find(String name) {
        return NUMBERS.getOrDefault(name, 0);
    }
}
