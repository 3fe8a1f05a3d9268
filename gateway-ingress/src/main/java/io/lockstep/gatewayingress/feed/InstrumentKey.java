package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.Venue;

/**
 * Which instrument of a venue a number of the cell stands for.
 *
 * @param instrumentId the cell's number of it
 * @param symbol as the venue writes it, BTCUSDT say
 * @param quoteAsset the currency in which an OKX spot instrument is paid for, if it is not the listed one; otherwise empty
 */
public record InstrumentKey(int instrumentId, Venue venue, String symbol, String quoteAsset) {
    public InstrumentKey(int instrumentId, Venue venue, String symbol) {
        this(instrumentId, venue, symbol, "");
    }
}
