package io.lockstep.cell.demo;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellView;
import io.lockstep.cell.audit.TickToOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the demo's screen shows, at one moment.
 *
 * @param tickToOrder null during the JVMs' warm-up
 */
record DemoStatus(
        String clock,
        CellView view,
        List<Cell.MemberStatus> members,
        List<String> gateways,
        boolean feedAlive,
        boolean venueAlive,
        int gatewayRestarts,
        int leaderChanges,
        long inputsPerSecond,
        double ordersPerSecond,
        TickToOrder.@Nullable Percentiles tickToOrder,
        String market,
        List<String> events,
        String dashboard) {
    /** The latency, or why there is none. */
    String latency() {
        if (tickToOrder == null) {
            return "not measured during JVM warm-up";
        }
        return tickToOrder.count() == 0
                ? "no sample yet"
                : String.format(
                        "µs p50 %,d p99 %,d max %,d (n = %,d)",
                        tickToOrder.p50(), tickToOrder.p99(), tickToOrder.max(), tickToOrder.count());
    }

    /** All in one line. */
    String line() {
        return String.format(
                "%s  %s  inputs/s %,d  orders/s %.1f  orders %,d  open %d  in doubt %d  fills %,d  tick to order %s",
                clock,
                members.stream()
                        .filter(member -> member.role().equals("LEADER"))
                        .map(member -> "leader " + member.id())
                        .findFirst()
                        .orElse("no leader"),
                inputsPerSecond,
                ordersPerSecond,
                view.ordersPlaced(),
                view.openOrders(),
                view.inDoubt(),
                view.fills(),
                latency());
    }
}
