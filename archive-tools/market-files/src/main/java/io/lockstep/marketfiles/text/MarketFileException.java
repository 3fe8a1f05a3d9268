package io.lockstep.marketfiles.text;

import java.io.IOException;

/** A market data file cannot be read. The message names the file, the line or record, the cause and the remedy. */
public final class MarketFileException extends IOException {
    private static final long serialVersionUID = 1;

    MarketFileException(TextFile file, String cause) {
        super(file + ": " + cause);
    }

    MarketFileException(String file, String cause, IOException origin) {
        super(file + ": " + cause, origin);
    }

    MarketFileException(TextFile file, long line, String cause) {
        super(file.place(line) + ": " + cause);
    }
}
