package io.lockstep.history.download;

import io.lockstep.history.cache.Series;
import java.io.IOException;

/** A source cannot serve a series, but another source may. */
public final class UnavailableException extends IOException {
    private static final long serialVersionUID = 1;

    private final boolean isUnknownSymbol;

    private UnavailableException(String message, boolean isUnknownSymbol) {
        super(message);
        this.isUnknownSymbol = isUnknownSymbol;
    }

    public UnavailableException(String message) {
        this(message, false);
    }

    /** The venue does not list the symbol now. An archive may still have it, if it was delisted. */
    public static UnavailableException unknownSymbol(Series series) {
        return new UnavailableException(
                series.venue() + " does not list " + series.symbol() + ": check the symbol and its market", true);
    }

    boolean isUnknownSymbol() {
        return isUnknownSymbol;
    }
}
