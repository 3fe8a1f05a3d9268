package io.lockstep.venue.exchange.order;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.listing.Market;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates client order ids. */
public final class ClientOrderIds {
    /** The prefix reserved for liquidation orders. */
    public static final String FORCED = "autoclose-";

    /** The name of every auto-deleveraging order. */
    public static final String DELEVERAGING = "adl_autoclose";

    private static final int CHARS = 36;
    private static final Pattern SPOT = Pattern.compile("[a-zA-Z0-9-_]{1,36}");
    private static final Pattern USDM = Pattern.compile("[.A-Z:/a-z0-9_-]{1,36}");

    private ClientOrderIds() {}

    /** @param id null where none was sent: the venue gives one */
    public static void check(Market market, String parameter, @Nullable String id) throws Refusal {
        if (id == null) {
            return;
        }
        if (market == Market.SPOT && !SPOT.matcher(id).matches()) {
            throw new Refusal(VenueError.illegal(parameter, "^[a-zA-Z0-9-_]{1,36}$"));
        }
        if (market == Market.USDM && (id.startsWith(FORCED) || id.startsWith(DELEVERAGING))) {
            throw new Refusal(VenueError.ILLEGAL_CHARACTERS);
        }
        if (market == Market.USDM && id.length() > CHARS) {
            throw new Refusal(VenueError.USDM_CLIENT_ID_TOO_LONG);
        }
        if (market == Market.USDM && !USDM.matcher(id).matches()) {
            throw new Refusal(VenueError.illegal(parameter, "^[\\.A-Z\\:/a-z0-9_-]{1,36}$"));
        }
    }

    /** The venue's own, for a request that has none. */
    public static String ofOrder(long orderId) {
        return "paper-" + orderId;
    }

    /** The venue's own, for a list that has none. */
    public static String ofList(long listId) {
        return "paper-list-" + listId;
    }

    /** The venue's own, for an order that was amended so many times before. */
    public static String ofAmendment(long orderId, int amendments) {
        return "paper-" + orderId + "-" + (amendments + 1);
    }

    /** The venue's own, for a cancel request that has none. */
    public static String ofCancel(long orderId) {
        return "paper-cancel-" + orderId;
    }
}
