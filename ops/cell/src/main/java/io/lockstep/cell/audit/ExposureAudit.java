package io.lockstep.cell.audit;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The firm's highest gross exposure by the venues' ledgers alone, counting every open order as if it were filled. Each asset is valued at
 * its lowest price in the ledgers, so that a price move is not taken for a breach.
 */
public final class ExposureAudit {
    private static final class Position {
        private final String asset;
        private BigDecimal held = BigDecimal.ZERO;
        private BigDecimal buys = BigDecimal.ZERO;
        private BigDecimal sells = BigDecimal.ZERO;

        private Position(String asset) {
            this.asset = asset;
        }

        private BigDecimal worst() {
            return held.add(buys).max(sells.subtract(held));
        }
    }

    private static final class Order {
        private final Position position;
        private final boolean isBuy;
        private final BigDecimal quantity;
        private BigDecimal open = BigDecimal.ZERO;

        private Order(Position position, VenueLedgerFile.Line line) {
            this.position = position;
            isBuy = line.text("side").equals("BUY");
            quantity = new BigDecimal(line.text("quantity"));
        }

        private void setOpen(BigDecimal next) {
            if (isBuy) {
                position.buys = position.buys.add(next).subtract(open);
            } else {
                position.sells = position.sells.add(next).subtract(open);
            }
            open = next;
        }
    }

    private record Entry(int ledger, VenueLedgerFile.Line line) {}

    private final String currency;
    private final Map<String, BigDecimal> lowestPrices = new HashMap<>();
    private final Map<String, Position> positions = new HashMap<>();
    private final Map<String, Order> orders = new HashMap<>();
    private final SortedMap<String, BigDecimal> peaks = new TreeMap<>();
    private BigDecimal totalPeak = BigDecimal.ZERO;

    /** @param ledgers of venues on one machine, whose instruments are all quoted in the currency */
    public ExposureAudit(List<List<VenueLedgerFile.Line>> ledgers, String currency) {
        this.currency = currency;
        final List<Entry> entries = IntStream.range(0, ledgers.size())
                .boxed()
                .flatMap(index -> ledgers.get(index).stream().map(line -> new Entry(index, line)))
                .filter(entry -> !entry.line.text("orderId").isEmpty())
                .sorted(Comparator.comparingLong(entry -> entry.line.timeNs()))
                .toList();
        entries.stream()
                .map(Entry::line)
                .filter(line -> line.isOrder() && !line.text("price").isEmpty())
                .forEach(line -> lowestPrices.merge(asset(line), new BigDecimal(line.text("price")), BigDecimal::min));
        entries.forEach(this::apply);
    }

    private String asset(VenueLedgerFile.Line order) {
        return order.text("symbol").replaceFirst(Pattern.quote(currency) + "$", "");
    }

    private void apply(Entry entry) {
        final VenueLedgerFile.Line line = entry.line;
        final String key = entry.ledger + "/" + line.orderId();
        final Order order = orders.get(key);
        if (line.isOrder()) {
            final String name =
                    String.join("/", "" + entry.ledger, line.text("account"), line.text("market"), line.text("symbol"));
            orders.put(key, new Order(positions.computeIfAbsent(name, _ -> new Position(asset(line))), line));
        } else if (order != null && line.isAccepted()) {
            order.setOpen(order.quantity);
        } else if (order != null && line.isEnd()) {
            order.setOpen(BigDecimal.ZERO);
        } else if (order != null && line.isFill()) {
            final BigDecimal filled = new BigDecimal(line.text("quantity"));
            order.setOpen(order.open.subtract(filled).max(BigDecimal.ZERO));
            order.position.held = order.position.held.add(order.isBuy ? filled : filled.negate());
        }
        measure();
    }

    private void measure() {
        final Map<String, BigDecimal> values = new HashMap<>();
        positions
                .values()
                .forEach(position -> values.merge(
                        position.asset,
                        position.worst().multiply(lowestPrices.getOrDefault(position.asset, BigDecimal.ZERO)),
                        BigDecimal::add));
        values.forEach((asset, value) -> peaks.merge(asset, value, BigDecimal::max));
        totalPeak = totalPeak.max(values.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    public BigDecimal peak(String asset) {
        return peaks.getOrDefault(asset, BigDecimal.ZERO);
    }

    /** The total over all assets. */
    public BigDecimal totalPeak() {
        return totalPeak;
    }
}
