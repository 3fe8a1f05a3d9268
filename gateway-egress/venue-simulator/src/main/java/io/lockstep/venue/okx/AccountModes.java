package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.server.Restrictions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/** How accounts are set, as far as only OKX has it. */
final class AccountModes {
    /** Spot and futures: one wallet, and spot is paid for in full. */
    private static final int FUTURES = 2;

    /** From this level on spot is traded against all that the account has. */
    private static final int SEVERAL_CURRENCIES = 3;

    private final PaperVenue venue;
    private final Restrictions restrictions;
    private final List<String> regional;
    private final Map<String, Integer> levels = new HashMap<>();

    AccountModes(PaperVenue venue, Restrictions restrictions, List<String> regional) {
        this.regional = regional;
        this.restrictions = restrictions;
        this.venue = venue;
    }

    int level(String account) {
        return levels.getOrDefault(account, FUTURES);
    }

    void setLevel(String account, int level) {
        levels.put(account, level);
    }

    /** The key's permissions, as {@code account/config} lists them. */
    String permissions() {
        return "read_only" + (restrictions.keyMayWithdraw() ? ",withdraw" : "")
                + (restrictions.keyMayTrade() ? ",trade" : "");
    }

    /** The addresses that the key is bound to; empty if it is not bound. */
    String boundAddresses() {
        return restrictions.isKeyIpRestricted() ? "127.0.0.1" : "";
    }

    /** The currencies in which a spot order on this instrument may be paid. */
    List<String> quoteCurrencies(Instrument instrument) {

        return regional.isEmpty() ? List.of(instrument.listing().rules().quoteAsset()) : regional;
    }

    /** Rejects an order that the key's permissions, the account mode or the user's region do not allow. */
    void checkOrder(String account, Instrument instrument, Args order) throws Refusal {
        if (!restrictions.keyMayTrade()) {
            throw new Refusal(OkxErrors.NO_PERMISSION);
        }
        if (!instrument.isSpot()) {
            if (level(account) < FUTURES) {
                throw new Refusal(OkxErrors.ACCOUNT_MODE);
            }
            // OKX would open a second position in the other mode. The paper venue has only one, and rejects the order.
            venue.margins()
                    .ensureMode(
                            venue.account(account),
                            instrument.listing(),
                            order.text("tdMode").equals("isolated"));
            return;
        }
        final String currency = order.text("tradeQuoteCcy");
        if (currency.isEmpty()
                ? !regional.isEmpty()
                : !quoteCurrencies(instrument).contains(currency)) {
            throw new Refusal(OkxErrors.wrong("tradeQuoteCcy"));
        }
    }

    /** How spot orders must say that they are paid for. */
    String spotMode(String account) {
        return level(account) >= SEVERAL_CURRENCIES ? "cross" : "cash";
    }

    String positionMode(String account) {
        return venue.account(account).settings().isHedged() ? "long_short_mode" : "net_mode";
    }

    String marginMode(String account, Listing listing) {
        return venue.account(account).settings().isIsolated(listing) ? "isolated" : "cross";
    }

    String leverage(String account, Listing listing) {
        return Integer.toString(venue.account(account).settings().leverage(listing));
    }

    /** The number of a user, always the same for an API key. */
    static String user(String account) {
        final CRC32 crc = new CRC32();
        account.chars().forEach(crc::update);
        return Long.toString(10_000_000_000L + crc.getValue());
    }
}
