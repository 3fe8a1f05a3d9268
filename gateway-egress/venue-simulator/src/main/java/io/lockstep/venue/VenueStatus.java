package io.lockstep.venue;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.lockstep.venue.faults.Fault;
import io.lockstep.venue.faults.FaultPlan;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The paper venue's {@code /status}, and the source of its metrics. The counts are sums over its open markets. */
record VenueStatus(
        long frames,
        @JsonProperty("sourceEnded") boolean isFinished,
        int marketListeners,
        int accountListeners,
        @JsonProperty("ordersReceived") long received,
        @JsonProperty("ordersAccepted") long accepted,
        @JsonProperty("ordersRejected") long rejected,
        @JsonProperty("ordersOpen") long open,
        long trades,
        @JsonProperty("requestsLimited") long limited,
        Map<Fault, FaultPlan.Count> faults,
        List<MarketStatus> markets) {
    /**
     * @param exchange empty for a single market that serves all protocols
     * @param problem why it is not open, or empty
     */
    record MarketStatus(String exchange, String source, boolean open, String problem, List<SkippedInstrument> skipped) {
        static MarketStatus of(MarketSlot slot) {
            final OpenMarket market = slot.market();
            return market == null
                    ? new MarketStatus(slot.exchange(), slot.source(), false, slot.problem(), List.of())
                    : new MarketStatus(slot.exchange(), slot.source(), true, "", market.skipped());
        }
    }

    static VenueStatus of(List<MarketSlot> slots) {
        final List<OpenMarket> open =
                slots.stream().flatMap(slot -> Stream.ofNullable(slot.market())).toList();
        return new VenueStatus(
                sum(open, each -> each.player().frames()),
                !slots.isEmpty()
                        && open.stream()
                                        .filter(each -> each.player().isFinished())
                                        .count()
                                == slots.size(),
                (int) sum(open, each -> each.handlers().marketStreams().size()),
                (int) sum(open, each -> each.handlers().userStreams()),
                sum(open, each -> each.venue().orders().receivedCount()),
                sum(open, each -> each.venue().orders().acceptedCount()),
                sum(open, each -> each.venue().orders().rejectedCount()),
                sum(open, each -> each.venue().orders().openCount()),
                sum(open, each -> each.venue().orders().tradeCount()),
                sum(open, each -> each.handlers().limited()),
                faultsOf(open),
                slots.stream().map(MarketStatus::of).toList());
    }

    static Map<Fault, FaultPlan.Count> faultsOf(Collection<OpenMarket> markets) {
        final Map<Fault, FaultPlan.Count> all = new EnumMap<>(Fault.class);
        markets.forEach(market ->
                market.faults().counts().forEach((fault, count) -> all.merge(fault, count, FaultPlan.Count::plus)));
        return all;
    }

    private static long sum(List<OpenMarket> markets, ToLongFunction<OpenMarket> count) {
        return markets.stream().mapToLong(count).sum();
    }
}
