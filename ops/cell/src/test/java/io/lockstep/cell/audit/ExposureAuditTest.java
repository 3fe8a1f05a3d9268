package io.lockstep.cell.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ExposureAuditTest {
    private static VenueLedgerFile.Line line(
            long timeNs, String fact, long orderId, String side, String quantity, String price) {
        return new VenueLedgerFile.Line(Map.of(
                "timeNs",
                "" + timeNs,
                "fact",
                fact,
                "orderId",
                "" + orderId,
                "symbol",
                "BTCUSDT",
                "side",
                side,
                "quantity",
                quantity,
                "price",
                price));
    }

    @Test
    void shouldAddUpPositionsAndOpenOrdersOfAllLedgersAtTheLowestPrice() {
        final List<VenueLedgerFile.Line> one = List.of(
                line(1, "order", 1, "BUY", "3", "100"),
                line(2, "accepted", 1, "", "", ""),
                line(3, "fill", 1, "", "1", "100"),
                line(6, "cancelled", 1, "", "", ""));
        final List<VenueLedgerFile.Line> other = List.of(
                line(4, "order", 1, "SELL", "2", "120"),
                line(5, "accepted", 1, "", "", ""),
                line(7, "order", 2, "SELL", "1", "130"),
                line(8, "accepted", 2, "", "", ""),
                line(9, "order", 3, "SELL", "50", "130"),
                line(10, "rejected", 3, "", "", ""));

        assertThat(new ExposureAudit(List.of(one, other), "USDT").peak("BTC")).isEqualByComparingTo("500");
    }
}
