package io.lockstep.venue.exchange.request;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueLimits;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The accounts that must sign their requests. Any other API key is an unauthenticated account, unless the venue admits only
 * known keys.
 *
 * @param byApiKey what each account's signatures are verified with
 * @param isOpen whether API keys that are not listed are accounts too
 */
public record AccountKeys(Map<String, AccountKey> byApiKey, boolean isOpen, boolean isExpired) {
    /** Everybody is believed. */
    public static final AccountKeys NONE = new AccountKeys(Map.of(), true);

    private static final int CHARS = VenueLimits.API_KEY_CHARS;

    public AccountKeys(Map<String, AccountKey> byApiKey, boolean isOpen) {
        this(byApiKey, isOpen, false);
    }

    /** An API key that may be named without a signature, for what only listens: a listen key, say. */
    public void requireKnown(String apiKey) throws Refusal {
        if (apiKey.isEmpty() || apiKey.length() > CHARS || !Parameters.isPrintable(apiKey)) {
            throw new Refusal(VenueError.API_KEY_FORMAT);
        }
        if (isExpired || (!isOpen && !byApiKey.containsKey(apiKey))) {
            throw new Refusal(VenueError.API_KEY_REFUSED);
        }
    }

    /** The caller is who it says it is. */
    public void requireSigned(Caller caller) throws Refusal {
        requireKnown(caller.apiKey());
        final AccountKey key = byApiKey.get(caller.apiKey());
        if (key == null || caller.proof().isLoggedOn()) {
            return;
        }
        final String signature = caller.proof().signature();
        if (signature.isEmpty()) {
            throw new Refusal(VenueError.missing("signature"));
        }
        if (!key.verifies(caller.proof().payload(), signature)) {
            throw new Refusal(VenueError.INVALID_SIGNATURE);
        }
    }

    /** A web socket may be logged on with this key. */
    public void requireLogOn(String apiKey) throws Refusal {
        final @Nullable AccountKey key = byApiKey.get(apiKey);
        if (key != null && !key.canLogOn()) {
            throw new Refusal(VenueError.LOGON_KEY_TYPE);
        }
    }
}
