package io.lockstep.marketfiles.text;

import java.nio.file.Path;
import java.util.Locale;

/** Freqtrade keeps its files in EXCHANGE and EXCHANGE/futures. */
public final class FreqtradeFolders {

    private FreqtradeFolders() {}

    /** Empty unless the file is in the folder of a known or the configured exchange. */
    public static String exchangeOf(Path file, String configured) {
        final Path path = file.toAbsolutePath().normalize();
        final String name = String.valueOf(path.getFileName());
        final int folder = path.getNameCount() - (path.endsWith(Path.of("futures", name)) ? 3 : 2);
        final String found = folder < 0 ? "" : path.getName(folder).toString().toLowerCase(Locale.ROOT);
        return TextTable.isFreqtradeName(name)
                        && (found.equals(configured)
                                || !DataExchanges.ofId(found).isEmpty())
                ? found
                : "";
    }
}
