package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.binance.BinanceRequests.Reader;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists, as REST answers with them. */
final class BinanceLists {
    /** Makes one element. */
    interface Element<T> {
        T read(FlatJson document) throws IOException;
    }

    private BinanceLists() {}

    /** The readable items of a symbol's list. */
    static <T> Reader<List<T>> of(Skipping skipping, Kind kind, String symbol, Element<T> element) {
        return of(json -> skipping.read(kind, symbol, () -> element.read(json)));
    }

    /** @param element returns nothing for an item to leave out */
    static <T> Reader<List<T>> of(Element<Optional<T>> element) {
        return documents -> {
            final List<T> list = new ArrayList<>(documents.size());
            for (final FlatJson document : documents) {
                element.read(document).ifPresent(list::add);
            }
            return list;
        };
    }
}
