package io.lockstep.venue.server;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.service.Outcome;
import java.io.IOException;
import java.util.Iterator;
import java.util.stream.Stream;

/** What both markets write in the same way. */
final class CommonJson {
    static final Json.Body EMPTY_LIST = json -> {
        json.writeStartArray();
        json.writeEndArray();
    };

    private CommonJson() {}

    static Json.Body error(VenueError error) {
        return Json.object(json -> {
            json.writeNumberField("code", error.code());
            json.writeStringField("msg", error.message());
        });
    }

    /** That something was done, as USD-M says it. */
    static Json.Body message(String text) {
        return Json.object(json -> {
            json.writeNumberField("code", Outcome.OK);
            json.writeStringField("msg", text);
        });
    }

    static byte[] bytes(VenueError error) {
        return Json.bytes(error(error));
    }

    /** To be written once: a stream is used up by it. */
    static Json.Body array(Stream<Json.Body> bodies) {
        return json -> {
            json.writeStartArray();
            for (final Iterator<Json.Body> each = bodies.iterator(); each.hasNext(); ) {
                each.next().write(json);
            }
            json.writeEndArray();
        };
    }

    /** A level of a REST depth: {@code [price, quantity]}. */
    static void level(JsonGenerator json, Listing listing, long priceTicks, long lots) throws IOException {
        json.writeStartArray();
        json.writeString(listing.price(priceTicks));
        json.writeString(listing.quantity(lots));
        json.writeEndArray();
    }

    /** A market order has none: zero. */
    static String price(PaperOrder order) {
        return order.listing()
                .price(order.terms().type().isMarket() ? 0 : order.terms().priceTicks());
    }

    static String status(PaperOrder order) {
        return order.isPending() && order.status().isOpen()
                ? "PENDING_NEW"
                : order.status().name();
    }

    static String quantity(PaperOrder order) {
        return order.listing().quantity(order.terms().quantityLots());
    }

    static String filled(PaperOrder order) {
        return order.listing().quantity(order.filledLots());
    }

    static String filledQuote(PaperOrder order) {
        return Decimals.money(order.quoteUnits());
    }

    static long acceptedMs(PaperOrder order) {
        return VenueTime.toMs(order.acceptedNs());
    }

    static long updatedMs(PaperOrder order) {
        return VenueTime.toMs(order.updatedNs());
    }

    /** A ratio in millionths, as a decimal. */
    static String ppm(long ppm) {
        return Decimals.text(ppm, -6, 8);
    }

    /** Words in a field. */
    static void strings(JsonGenerator json, String name, String... words) throws IOException {
        json.writeArrayFieldStart(name);
        for (final String word : words) {
            json.writeString(word);
        }
        json.writeEndArray();
    }
}
