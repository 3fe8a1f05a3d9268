package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The venue's numbers of instruments, and the sizes of their contracts: requests about orders over web socket name an
 * instrument by its number, not by its symbol. Each is asked for when its shard is told, and again
 * where there was no answer.
 */
final class InstrumentCodes {
    /**
     * An instrument as the venue tells it.
     *
     * @param contractUnits units of the asset that a quantity of one is
     */
    record Told(long code, long contractUnits) {
        boolean isComplete() {
            return code != NO_CODE && contractUnits != VenueSession.UNREADABLE_CONTRACT;
        }
    }

    /** Backstops are placed without the number. */
    static final long NO_CODE = -1;

    private static final String PATH = "/api/v5/public/instruments";
    private static final int WEIGHT = 3;

    /** More are first looked up in the list of all instruments. */
    private static final int ONE_BY_ONE = 8;

    private static final long ASK_AGAIN_NS = TimeUnit.SECONDS.toNanos(1);

    private final OkxDialect dialect;
    private final OkxRest rest;
    private final Map<String, Told> instruments = new HashMap<>();
    private final Set<String> wanted = new HashSet<>();
    private final Deque<String> toAsk = new ArrayDeque<>();
    private boolean isAsking;
    private long askedNs = Long.MIN_VALUE / 2;
    private boolean isRefused;

    InstrumentCodes(OkxDialect dialect, OkxRest rest) {
        this.dialect = dialect;
        this.rest = rest;
    }

    void shards(Iterable<VenueShard> shards) {
        for (final VenueShard shard : shards) {
            if (wanted.add(shard.symbol())) {
                toAsk.add(shard.symbol());
            }
        }
    }

    /** @return null where it is not known yet */
    @Nullable
    Told find(String symbol) {
        return instruments.get(symbol);
    }

    /** To be called while requests can be made. */
    void onTimer(long nowNs) {
        if (toAsk.isEmpty() || isAsking || (isRefused && nowNs - askedNs < ASK_AGAIN_NS)) {
            return;
        }
        isAsking = true;
        askedNs = nowNs;
        final Map<String, String> params = new LinkedHashMap<>(Map.of("instType", dialect.name()));
        final boolean listsAll = toAsk.size() > ONE_BY_ONE && !isRefused;
        final String symbol = toAsk.removeFirst();
        toAsk.addLast(symbol);
        if (!listsAll) {
            params.put("instId", symbol);
        }
        rest.get(
                nowNs,
                PATH,
                WEIGHT,
                params,
                null,
                this::onAnswer,
                body -> listsAll ? readAll(body) : Map.of(symbol, told(body, "data.0.")));
    }

    private void onAnswer(VenueAnswer<Map<String, Told>> answer) {
        isAsking = false;
        if (answer instanceof VenueAnswer.Ok<Map<String, Told>>(var found)) {
            instruments.putAll(found);
        }
        isRefused = !toAsk.removeIf(symbol ->
                instruments.containsKey(symbol) && instruments.get(symbol).isComplete());
    }

    private Map<String, Told> readAll(FlatJson body) throws IOException {
        final Map<String, Told> found = new HashMap<>();
        for (final String p : body.list("data", (_, prefix) -> prefix)) {
            if (toAsk.contains(body.optional(p + "instId"))) {
                found.put(body.text(p + "instId"), told(body, p));
            }
        }
        return found;
    }

    /** An entry that is partly unreadable is kept, because it lets exits through, and is requested again. */
    private static Told told(FlatJson body, String p) throws IOException {
        if (body.size("data") == 0) {
            throw new IOException("the instrument is not listed");
        }
        final long code =
                body.optional(p + "instIdCode").matches("[0-9]{1,18}") ? body.number(p + "instIdCode") : NO_CODE;
        return new Told(code, code == NO_CODE ? VenueSession.UNREADABLE_CONTRACT : contractUnits(body, p));
    }

    /** Spot has no contracts. */
    private static long contractUnits(FlatJson body, String p) {
        final String value = body.find(p + "ctVal");
        if (value == null || value.isEmpty()) {
            return VenueSession.ONE;
        }
        final String factor = Objects.requireNonNullElse(body.find(p + "ctMult"), "1");
        try {
            final BigDecimal units = new BigDecimal(value)
                    .multiply(factor.isEmpty() ? BigDecimal.ONE : new BigDecimal(factor))
                    .multiply(BigDecimal.valueOf(VenueSession.ONE));
            return Math.max(VenueSession.UNREADABLE_CONTRACT, units.longValueExact());
        } catch (ArithmeticException | NumberFormatException _) {
            return VenueSession.UNREADABLE_CONTRACT;
        }
    }
}
