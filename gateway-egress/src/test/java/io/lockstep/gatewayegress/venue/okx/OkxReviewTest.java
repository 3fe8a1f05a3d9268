package io.lockstep.gatewayegress.venue.okx;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OkxReviewTest {
    @ParameterizedTest
    @CsvSource({"4, 0.0002", "5, -0.00005", "11, 0", "6, unknown"})
    void shouldReadTheRateOfTheInstrumentsFeeGroupNotTheDeprecatedOne(String group, String expected)
            throws IOException {
        final String body = "{'data':[{'maker':'-0.9','makerU':'-0.9','feeGroup':[{'groupId':'4','maker':'-0.0002'},"
                + "{'groupId':'5','maker':'0.00005'},{'groupId':'11','maker':'0'}]}]}";
        assertThat(OkxReview.fee(FlatJson.only(FlatJson.parse(body.replace('\'', '"'))), group, "maker"))
                .isEqualTo(expected);
    }
}
