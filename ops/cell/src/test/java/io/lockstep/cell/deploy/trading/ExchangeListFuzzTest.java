package io.lockstep.cell.deploy.trading;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.process.deployment.ExchangeList;
import java.nio.charset.StandardCharsets;

final class ExchangeListFuzzTest {
    @FuzzTest
    void shouldReadOrReject(byte[] bytes) {
        final ExchangeList list;
        try {
            list = ExchangeList.parse(new String(bytes, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageStartingWith("the exchange ");
            return;
        }
        assertThat(ExchangeList.parse(list.toString())).isEqualTo(list);
    }
}
