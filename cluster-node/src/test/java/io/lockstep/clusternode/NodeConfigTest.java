package io.lockstep.clusternode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NodeConfigTest {
    @Test
    void shouldSayWhatASettingMayBe() {
        Map.of(
                        "durability=force", "'durability': replicated or forced, not force",
                        "idle=busy", "'idle': backoff, sleep or spin, not busy",
                        "threads=4", "'threads': auto, few or many, not 4",
                        "members=[\"127.0.0.1:65530\"]", "members: a member also uses the next nine ports")
                .forEach((setting, message) -> assertThatThrownBy(() -> NodeConfig.load(null, List.of(setting)))
                        .hasMessageContaining(message));
        assertThat(NodeConfig.load(null, List.of("durability=Forced")).durability())
                .isEqualTo(NodeConfig.Durability.FORCED);
    }
}
