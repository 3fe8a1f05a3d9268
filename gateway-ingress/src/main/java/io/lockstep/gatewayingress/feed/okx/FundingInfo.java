package io.lockstep.gatewayingress.feed.okx;

import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.protocol.Decimals;
import io.lockstep.gatewayingress.feed.protocol.FeedLimits;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads from the body of {@code /api/v5/public/funding-rate} how often a perpetual pays funding. */
final class FundingInfo {
    private static final Logger LOG = LoggerFactory.getLogger(FundingInfo.class);
    private static final String UNKNOWN_INSTRUMENT = "\"51001\"";
    private static final String ATTACHED = "lockstepFunding";
    private static final long MOST_MS = TimeUnit.HOURS.toMillis(24);

    private FundingInfo() {}

    /**
     * @return the instrument, with the time between the two next payments
     * @throws RulesException if the body makes no sense, or is of another instrument
     */
    static FeedInstrument apply(byte[] body, FeedInstrument instrument) throws RulesException {
        return apply(ExchangeInfo.entries(body, body.length), instrument);
    }

    /**
     * As {@link #apply}, but an instrument without a readable interval keeps the usual one.
     *
     * @throws RulesException if the request failed for a reason other than the instrument, such as a rate limit
     */
    static FeedInstrument applyIfReadable(byte[] body, FeedInstrument instrument) throws RulesException {
        final boolean isUnknown = new String(body, StandardCharsets.UTF_8).contains(UNKNOWN_INSTRUMENT);
        final List<Map<String, String>> entries = isUnknown ? List.of() : ExchangeInfo.entries(body, body.length);
        try {
            return apply(entries, instrument);
        } catch (RulesException e) {
            LOG.warn(
                    "{} has no readable funding interval, so 8 hours are assumed: {}",
                    instrument.symbol(),
                    e.getMessage());
            return instrument;
        }
    }

    private static FeedInstrument apply(List<Map<String, String>> entries, FeedInstrument instrument)
            throws RulesException {
        if (entries.size() != 1
                || !instrument.symbol().equals(entries.getFirst().get("instId"))) {
            throw new RulesException("invalid funding rate response for " + instrument.symbol());
        }
        final long intervalMs = time(entries.getFirst(), "nextFundingTime") - time(entries.getFirst(), "fundingTime");
        return withInterval(instrument, intervalMs);
    }

    private static FeedInstrument withInterval(FeedInstrument instrument, long intervalMs) throws RulesException {
        if (intervalMs <= 0 || intervalMs > MOST_MS) {
            throw new RulesException(instrument.symbol() + " pays funding every " + intervalMs + " ms");
        }
        return instrument.withTerms(instrument.terms().withFundingInterval(TimeUnit.MILLISECONDS.toNanos(intervalMs)));
    }

    /** For a recording: adds the funding intervals, which come from other requests, to a valid list of instruments. */
    static byte[] attach(byte[] list, List<FeedInstrument> instruments) {
        final String text = new String(list, StandardCharsets.UTF_8);
        return instruments.stream()
                .map(each -> "{\"instId\":\"" + each.symbol() + "\",\"intervalMs\":\""
                        + TimeUnit.NANOSECONDS.toMillis(each.terms().fundingIntervalNs()) + "\"}")
                .collect(Collectors.joining(
                        ",", "{\"" + ATTACHED + "\":[", "]," + text.substring(text.indexOf('{') + 1)))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** The reverse of {@link #attach}. An instrument without an attached interval keeps its own. */
    static List<FeedInstrument> applyAttached(byte[] list, int length, List<FeedInstrument> instruments)
            throws RulesException {
        final Map<String, Map<String, String>> attached = new HashMap<>();
        ExchangeInfo.entries(list, length, ATTACHED)
                .forEach(entry -> attached.put(entry.getOrDefault("instId", ""), entry));
        final List<FeedInstrument> found = new ArrayList<>();
        for (final FeedInstrument each : instruments) {
            final Map<String, String> entry = attached.get(each.symbol());
            found.add(entry == null ? each : withInterval(each, time(entry, "intervalMs")));
        }
        return found;
    }

    private static long time(Map<String, String> entry, String name) throws RulesException {
        final long ms = Decimals.parse(entry.getOrDefault(name, ""), 0);
        if (ms <= 0 || ms > FeedLimits.TIME_MS) {
            throw new RulesException("the funding rate response has an invalid " + name + ": " + entry.get(name));
        }
        return ms;
    }
}
