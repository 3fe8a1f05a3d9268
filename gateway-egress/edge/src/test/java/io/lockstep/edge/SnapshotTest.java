package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.edge.model.Json;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Channel;
import io.lockstep.edge.view.ResumeToken;
import io.lockstep.events.Cursor;
import io.lockstep.events.decode.EventDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** An edge that comes when the beginning of the log is gone. */
final class SnapshotTest {
    private static long profit(CellHistory history) {
        return history.profits().byAsset().values().stream()
                .mapToLong(profit -> profit.totalUnits())
                .sum();
    }

    private static String totals(CellHistory history) {
        return new String(Json.bytes(history.profits().totals()), StandardCharsets.UTF_8);
    }

    private static Set<Long> openOrders(CellHistory history) {
        return history.orders().list(Long.MAX_VALUE, true, order -> true, 1_000).stream()
                .map(order -> order.details().id())
                .collect(Collectors.toSet());
    }

    @Test
    void shouldKnowWhatIsOpenAndWhatItDoesNotKnow() throws IOException {
        final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 2);
        for (int i = 0; i < 200; i++) {
            cell.tick(cell.nowNs() + 50_000_000);
        }
        final CellHistory late = new CellHistory(PlayCell.SOURCE);
        final boolean isTold = cell.ask(host -> {
            final EventDecoder decoder = new EventDecoder(host, late);
            assertThat(openOrders(late))
                    .isNotEmpty()
                    .hasSize(host.state().orders().openCount())
                    .isEqualTo(openOrders(cell.history()));
            assertThat(profit(late)).isNotZero().isEqualTo(profit(cell.history()));
            decoder.endEntry();
            assertThat(totals(late)).contains("\"today\":\"0\"", "\"todaySince\":\"2023-11-14T22:13:");
            assertThat(totals(cell.history())).doesNotContain("\"today\":\"0\"", "todaySince");
            return true;
        });
        assertThat(isTold).isTrue();
        for (final Channel channel : Channel.values()) {
            final Cursor last = late.channel(channel).last();
            assertThat(late.channel(channel).after(Cursor.START, 10)).isNull();
            assertThat(late.channel(channel).after(last, 10)).isEmpty();
            assertThat(ResumeToken.parse(last.toString())).isEqualTo(new ResumeToken(last, 0));
        }
    }
}
