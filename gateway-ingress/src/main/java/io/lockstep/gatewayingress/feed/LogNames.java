package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.venue.Coin;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Fits an instrument's names into the log's fields. A log rejects a definition whose names change, so the results must never change. */
final class LogNames {
    private static final int ASSET_BYTES = InstrumentDefinedEncoder.baseAssetLength();
    private static final int CHECKSUM_DIGITS = 3;

    private LogNames() {}

    /**
     * The base asset of a linear derivative is in no wallet, so a long one can be abbreviated. 1000000BABYDOGE becomes 1MBABYDOGE, which is
     * the same {@link Coin}. Any other keeps its beginning, followed by a checksum that tells similar names apart.
     */
    static String baseAsset(FeedInstrument instrument) {
        final String name = instrument.baseAsset();
        final boolean isLinear = instrument.kind() == InstrumentKind.LINEAR_PERPETUAL
                || instrument.kind() == InstrumentKind.LINEAR_FUTURE;
        if (!isLinear || bytes(name) <= ASSET_BYTES) {
            return name;
        }
        final Coin coin = Coin.of(name);
        final String inMillions = "1M" + coin.name();
        if (Coin.of(inMillions).equals(coin) && bytes(inMillions) <= ASSET_BYTES) {
            return inMillions;
        }
        String start = name;
        while (bytes(start) > ASSET_BYTES - CHECKSUM_DIGITS) {
            start = start.substring(0, start.length() - 1);
        }
        return start + String.format(Locale.ROOT, "%03X", name.hashCode() & 0xFFF);
    }

    static boolean fit(FeedInstrument instrument) {
        return bytes(instrument.symbol()) <= InstrumentDefinedEncoder.symbolLength()
                && bytes(baseAsset(instrument)) <= ASSET_BYTES
                && bytes(instrument.quoteAsset()) <= ASSET_BYTES
                && bytes(instrument.terms().settleAsset()) <= ASSET_BYTES;
    }

    private static int bytes(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) > Byte.MAX_VALUE) {
                return name.getBytes(StandardCharsets.UTF_8).length;
            }
        }
        return name.length();
    }
}
