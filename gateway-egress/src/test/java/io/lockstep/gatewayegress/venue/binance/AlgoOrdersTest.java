package io.lockstep.gatewayegress.venue.binance;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayegress.venue.Fixtures;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AlgoOrdersTest {
    @Test
    void shouldParseTheSamplesOfTwoClients() throws IOException {
        final List<Path> files = Fixtures.find("", ".json").stream()
                .filter(file -> file.toString()
                        .matches(".*(usdm/.*/TradeApi\\.(new|query|current).*Algo.*|binance/.*/open_algo_orders.json)"))
                .toList();
        assertThat(files).hasSizeGreaterThan(3);
        for (final Path file : files) {
            for (final FlatJson json : FlatJson.parse(Files.readString(file))) {
                final String p = json.has("result.algoId") ? "result." : "";
                assertThat(AlgoOrders.read(json, p).stop().stop())
                        .as("%s", file)
                        .isNotNull()
                        .extracting(VenueOrder.Stop::triggerPrice)
                        .isEqualTo(json.text(p + "triggerPrice"));
            }
        }
    }
}
