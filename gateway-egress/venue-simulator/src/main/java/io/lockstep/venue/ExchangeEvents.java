package io.lockstep.venue;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.gatewayingress.feed.FeedFilters;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.SyntheticSource;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.server.VenueHandlers;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ordinary events at an exchange, on request. They are not stored, so a restart of the venue ends them. */
public record ExchangeEvents(PaperVenue venue, VenueHandlers handlers, Optional<SyntheticSource.Frames> market) {
    private static final Pattern EVENT = Pattern.compile("([a-z-]+)=([a-z0-9.]+)(?:&symbol=(spot|usdm):([^&]+))?");
    private static final String FORMS =
            "maintenance=on, maintenance=off, keys-expire-in=SECONDS, price-level=N, funding-in=SECONDS, or one of fee-coin=on, fee-coin=off, delist-in=SECONDS, deleverage=FRACTION, quantity-step=N"
                    + " and price-step=N followed by &symbol=spot:NAME or &symbol=usdm:NAME";

    private static final long MIN_LEVEL_PPB = 500_000_000;
    private static final long MAX_LEVEL_PPB = 2_000_000_000;

    /** For a venue without a synthetic market. */
    public ExchangeEvents(PaperVenue venue, VenueHandlers handlers) {
        this(venue, handlers, Optional.empty());
    }

    /**
     * To be called on the venue's thread.
     *
     * @throws IllegalArgumentException that lists the valid queries
     */
    public void apply(String query) {
        final Matcher event = EVENT.matcher(query);
        if (!event.matches()) {
            throw invalid(query);
        }
        final String value = event.group(2);
        switch (event.group(1) + (event.group(3) == null ? "" : " of a symbol")) {
            case "maintenance" -> handlers.setMaintenance(isOn(value, query));
            case "fee-coin of a symbol" -> venue.payFeesIn(isOn(value, query) ? listing(event) : null);
            case "price-level" -> movePrices(value);
            case "funding-in" -> synthetic("funding-in").fundIn(delayNs(value));
            case "keys-expire-in" -> venue.expireKeysIn(delayNs(value));
            case "deleverage of a symbol" -> deleverage(listing(event), value);
            case "delist-in of a symbol" -> delist(listing(event), delayNs(value));
            case "quantity-step of a symbol" -> changeStep(listing(event), value, false);
            case "price-step of a symbol" -> changeStep(listing(event), value, true);
            default -> throw invalid(query);
        }
    }

    private void movePrices(String level) {
        final long ppb = Decimals.parse(level, -9);
        if (ppb < MIN_LEVEL_PPB || ppb > MAX_LEVEL_PPB) {
            throw new IllegalArgumentException("price-level must be 0.5 to 2, but is " + level);
        }
        synthetic("price-level").movePrices(ppb);
    }

    private SyntheticSource.Frames synthetic(String event) {
        return market.orElseThrow(() -> new IllegalArgumentException(event + " needs the source synthetic"));
    }

    private static boolean isOn(String value, String query) {
        if (!value.matches("on|off")) {
            throw invalid(query);
        }
        return value.equals("on");
    }

    private static IllegalArgumentException invalid(String query) {
        return new IllegalArgumentException("the event must be " + FORMS + ", but is \"" + query + '"');
    }

    private static long delayNs(String seconds) {
        if (!seconds.matches("[0-9]{1,8}")) {
            throw new IllegalArgumentException("the delay must be 0 to 99999999 seconds, but is " + seconds);
        }
        return TimeUnit.SECONDS.toNanos(Long.parseLong(seconds));
    }

    private Listing listing(Matcher event) {
        final Listing listing =
                venue.listings().find(event.group(3).equals("spot") ? Market.SPOT : Market.USDM, event.group(4));
        if (listing == null) {
            throw new IllegalArgumentException(
                    "symbol must be one of " + venue.listings().all() + ", but is " + event.group(4));
        }
        return listing;
    }

    private void deleverage(Listing listing, String fraction) {
        final long ppm = Decimals.parse(fraction, -6);
        if (ppm <= 0 || ppm > 1_000_000) {
            throw new IllegalArgumentException("deleverage must be 0.000001 to 1, but is " + fraction);
        }
        venue.margins().liquidation().deleverage(listing, ppm);
    }

    private void delist(Listing listing, long delayNs) {
        listing.change(listing.rules()
                .withTerms(listing.rules().terms().withExpiry(venue.time().epochNs() + delayNs)));
        venue.later(
                delayNs,
                () -> listing.change(
                        listing.rules().withTerms(listing.rules().terms().withStatus(InstrumentStatus.CLOSED))));
    }

    private static void changeStep(Listing listing, String text, boolean isPrice) {
        final FeedInstrument old = listing.rules();
        final int exponent = isPrice ? old.priceExponent() : old.quantityExponent();
        final long step = Decimals.parse(text, exponent);
        if (step <= 0 || step > (isPrice ? Integer.MAX_VALUE : old.maxQuantityLots())) {
            throw new IllegalArgumentException("the step must be a positive multiple of 10^" + exponent
                    + " within the symbol's range, but is " + text);
        }
        listing.change(new FeedInstrument(
                old.instrumentId(),
                old.venue(),
                old.kind(),
                old.symbol(),
                old.baseAsset(),
                old.quoteAsset(),
                old.priceExponent(),
                old.quantityExponent(),
                isPrice ? step : old.priceStepTicks(),
                isPrice ? old.quantityStepLots() : step,
                isPrice ? old.minQuantityLots() : step,
                old.maxQuantityLots(),
                old.minNotionalUnits(),
                old.terms(),
                isPrice ? old.filters() : withoutMarketStep(old.filters())));
    }

    /** Market orders then follow the new step and minimum. */
    private static FeedFilters withoutMarketStep(FeedFilters old) {
        final FeedFilters.MarketOrders market = old.marketOrders();
        return new FeedFilters(
                old.minPriceTicks(),
                old.maxPriceTicks(),
                new FeedFilters.MarketOrders(0, market.maxLots(), 0, market.hasMinNotional(), market.hasMaxNotional()),
                old.sideBands(),
                old.caps());
    }
}
