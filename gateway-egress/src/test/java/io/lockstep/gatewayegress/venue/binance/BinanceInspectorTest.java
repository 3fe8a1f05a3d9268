package io.lockstep.gatewayegress.venue.binance;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class BinanceInspectorTest {
    @Test
    void shouldReadTheLimitsOfAnAccount() throws IOException {
        final String filters = """
                {"exchangeFilters":[{"filterType":"EXCHANGE_MAX_NUM_ORDERS","maxNumOrders":1000},{"filterType":"OTHER"}],
                 "symbolFilters":[],"assetFilters":[{"filterType":"MAX_ASSET","asset":"JPY","limit":"500.0"}]}""";
        assertThat(BinanceInspector.readLimits(FlatJson.only(FlatJson.parse(filters))))
                .isEqualTo(new AccountInspector.AccountLimits(Map.of("JPY", new BigDecimal("500.0")), 1_000));
    }
}
