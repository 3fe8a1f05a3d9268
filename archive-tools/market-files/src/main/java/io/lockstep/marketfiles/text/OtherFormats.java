package io.lockstep.marketfiles.text;

import java.util.List;
import java.util.regex.Pattern;

/** Recognises files that are not supported tables, and names the remedy for each. */
final class OtherFormats {
    static final String SPREADSHEET = "spreadsheets are not supported: export the sheet as CSV";

    /** @param start matches the first bytes of such a file */
    private record Known(Pattern start, String advice) {
        Known(String start, String advice) {
            this(Pattern.compile("(?is)\\s*(?:" + start + ")"), advice);
        }
    }

    private static final List<Known> KNOWN = List.of(
            new Known(
                    "7z\\xBC\\xAF|Rar!|BZh|\\xFD7zXZ|\\x04\"M\\x18|.{257}ustar",
                    "this archive format is not supported: extract the file, or compress it as zip, gz or zst"),
            new Known("\\xD0\\xCF\\x11\\xE0", SPREADSHEET),
            new Known(
                    "<!doctype|<html|<\\?xml",
                    "this is a web page or an XML error response, not market data: check the download URL"),
            new Known(
                    "version https://git-lfs",
                    "this is a Git LFS pointer, not the data: run git lfs pull in its repository"),
            new Known(
                    "\\x89HDF",
                    "HDF5 is not supported: export the table as Feather, Parquet or CSV (Freqtrade: convert-data)"),
            new Known("FEA1", "Feather version 1 is not supported: save the table again with a current pyarrow"),
            new Known(
                    "\\xFF\\xFF\\xFF\\xFF",
                    "Arrow IPC streams are not supported: save the table as a Feather file (to_feather)"),
            new Known(
                    "\\x80[\\x02-\\x05]",
                    "Python pickles are not supported: export the table as Feather, Parquet or CSV"),
            new Known("SQLite format", "SQLite databases are not supported: export the table as CSV"),
            new Known(
                    "[^\\n\\[{]*\\n\\s*\\[\\s*(?:\\[\\s*\"?\\d|\\{\\s*\")",
                    "the JSON is preceded by other text: remove the first line"),
            new Known(
                    "[^\\n]*\\{\"",
                    "this looks like a WebSocket recording; recordings are supported as lockstep record writes them,"
                            + " under names such as spot_btcusdt_20240808.gz or bybit_linear_btcusdt_20240808.ws.gz"),
            new Known(".*\\x00", "unknown binary format: convert the file to CSV, JSON, Parquet or Feather"));

    private OtherFormats() {}

    /** @throws MarketFileException if the file has one of these formats */
    static void refuse(TextFile file) throws MarketFileException {
        for (final Known known : KNOWN) {
            if (file.format() == Format.CSV && known.start.matcher(file.head()).lookingAt()) {
                throw new MarketFileException(file, known.advice);
            }
        }
    }
}
