package io.lockstep.chaostests.reference;

import io.lockstep.cell.audit.ConditionalLines;
import io.lockstep.cell.audit.VenueLedgerFile.Line;
import io.lockstep.codecs.ClientOrderId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Each owner's positions, backstops and entries, from the venue's ledger alone. A client order id names its owner. */
final class OwnerLedger {
    /** In USDT. Fees in the base asset leave remainders below the venue's minimum order, which no stop can sell. */
    private static final double DUST = 5;

    /** One owner's trading on one shard, with the names that {@code status} uses. */
    record Key(String owner, String shard) {
        @Override
        public String toString() {
            return owner + " on " + shard;
        }
    }

    /** @param quantity negative for a sale */
    record Backstop(double quantity, double triggerPrice) {}

    private final Map<Long, Line> orders = new HashMap<>();
    private final Set<Line> openBackstops = new LinkedHashSet<>();
    private final Map<Key, Double> positions = new LinkedHashMap<>();
    private final Map<Key, Double> prices = new HashMap<>();
    private final Map<String, Integer> entries = new HashMap<>();

    OwnerLedger(List<Line> lines) {
        for (final Line line : ConditionalLines.fold(lines)) {
            if (line.isOrder()) {
                orders.put(line.orderId(), line);
            } else if (line.isAccepted() || line.isFill() || line.isEnd()) {
                apply(Objects.requireNonNull(orders.get(line.orderId())), line);
            }
        }
    }

    private void apply(Line order, Line fact) {
        final Key key = key(order);
        if (!fact.isAccepted()) {
            openBackstops.remove(order);
        } else if (ClientOrderId.parse(order.clientOrderId()).attempt() == ClientOrderId.STOP_ATTEMPT) {
            openBackstops.add(order);
        } else if (isEntry(order)) {
            entries.merge(key.owner, 1, Integer::sum);
        }
        if (fact.isFill()) {
            positions.merge(key, change(order, fact), Double::sum);
            prices.put(key, number(fact, "price"));
        }
    }

    /** A fill's signed change of the position, after a fee in coins. */
    static double change(Line order, Line fill) {
        return sign(order) * number(fill, "quantity")
                - (text(fill, "feeAsset").equals("USDT") ? 0 : number(fill, "fee"));
    }

    static String ownerOf(Line order) {
        return key(order).owner;
    }

    /** Only the market maker opens a position by selling spot coins, and no two owners share a perpetual. */
    static boolean isEntry(Line order) {
        return key(order).owner.equals(ReferenceCell.MAKER)
                || (isSpot(order) ? sign(order) > 0 : !text(order, "reduceOnly").equals("true"));
    }

    /** The number of an owner's entry orders that the venue has accepted. */
    int entries(String owner) {
        return entries.getOrDefault(owner, 0);
    }

    /** The open positions that must have a stop: all but the market maker's inventory and the hedged legs. Short ones are negative. */
    Map<Key, Double> trades() {
        final Map<Key, Double> open = new LinkedHashMap<>(positions);
        open.entrySet()
                .removeIf(each ->
                        Set.of(ReferenceCell.MAKER, ReferenceCell.HEDGED).contains(each.getKey().owner)
                                || isDust(each.getKey(), each.getValue()));
        return open;
    }

    boolean isDust(Key key, double quantity) {
        return Math.abs(quantity) * Objects.requireNonNull(prices.get(key)) < DUST;
    }

    Map<Key, List<Backstop>> backstops() {
        return openBackstops.stream()
                .collect(Collectors.groupingBy(
                        OwnerLedger::key,
                        Collectors.mapping(
                                order -> new Backstop(
                                        sign(order) * number(order, "quantity"),
                                        number(order, isSpot(order) ? "stopPrice" : "triggerPrice")),
                                Collectors.toList())));
    }

    private static Key key(Line order) {
        final int id = ClientOrderId.parse(order.clientOrderId()).ownerId();
        return new Key(
                ReferenceCell.OWNERS.getOrDefault(id, "owner " + id),
                text(order, "symbol") + (isSpot(order) ? ".spot#0" : ".usdm#1"));
    }

    private static boolean isSpot(Line order) {
        return text(order, "market").equals("SPOT");
    }

    private static int sign(Line order) {
        return text(order, "side").equals("BUY") ? 1 : -1;
    }

    private static double number(Line line, String field) {
        return Double.parseDouble(text(line, field));
    }

    private static String text(Line line, String field) {
        return line.fields().getOrDefault(field, "");
    }
}
