package io.lockstep.connect.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayegress.GatewayStatus;
import io.lockstep.gatewayegress.account.AccountWatch;
import io.lockstep.process.status.StatusJson;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GatewayAlertsTest {
    private final GatewayAlerts alerts = new GatewayAlerts();

    private List<String> after(String account) {
        alerts.update(
                List.of(StatusJson.read(("{'accounts':[{" + account + "}]}").replace('\'', '"'), GatewayStatus.class)
                        .orElseThrow()));
        return alerts.addTo(List.of()).stream()
                .map(alert -> alert.topic() + " " + alert.severity())
                .toList();
    }

    @Test
    void shouldBeCriticalIfAPositionMayHaveNoStop() {
        assertThat(after("'epoch':1,'warnings':['a fill is not booked, so " + AccountWatch.NO_STOP + "']"))
                .containsExactly("ACCOUNT CRITICAL");
    }

    @Test
    void shouldFollowTheLeaseHolder() {
        assertThat(after("'epoch':1,'problem':'queries fail','warnings':['the key expires']"))
                .containsExactly("VENUE_DOWN CRITICAL", "ACCOUNT WARNING");
        assertThat(after("'epoch':0")).as("a standby").hasSize(2);
        assertThat(after("'epoch':2")).as("a holder of an earlier release").isEmpty();
    }
}
