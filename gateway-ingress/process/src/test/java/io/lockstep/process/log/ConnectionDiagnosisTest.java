package io.lockstep.process.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConnectionDiagnosisTest {
    private static final long ATTEMPT_NS = TimeUnit.SECONDS.toNanos(3);

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1:20000, 127.0.0.1, true, Set egress-host",
        "10.0.0.1:20000, 10.0.0.9, true, no leader",
        "10.0.0.1:20000, 10.0.0.9, false, firewall",
        "localhost:20000, 127.0.0.1, false, members run"
    })
    void shouldNameTheCauseOnceAfterTheSecondTimeout(String member, String egressHost, boolean wasSent, String cause) {
        final ConnectionDiagnosis diagnosis = new ConnectionDiagnosis(new ClusterAddress(List.of(member), egressHost));
        assertThat(diagnosis.onTimeout(ATTEMPT_NS, wasSent)).isNull();
        assertThat(diagnosis.onTimeout(2 * ATTEMPT_NS, wasSent)).contains(cause);
        assertThat(diagnosis.onTimeout(3 * ATTEMPT_NS, wasSent)).isNull();
    }
}
