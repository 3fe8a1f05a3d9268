package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.clusternode.NodeMain;
import io.lockstep.gatewayegress.GatewayMain;
import io.lockstep.venue.VenueMain;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The child processes of the demo, and of cells in containers. */
final class CoreClassPathTest {
    private static final List<String> OPTIONS = List.of("-XX:AOTCache=cell.aot", "-Xmx1g");

    private final CoreClassPath core =
            CoreClassPath.of(Map.of("LOCKSTEP_CORE_CLASSPATH", "core.jar", "LOCKSTEP_CORE_AOT_CACHE", "core.aot"));

    @Test
    void shouldStartMembersAndGatewaysOnTheCoreClassPathWithItsCache() {
        for (final Class<?> main : List.of(NodeMain.class, GatewayMain.class)) {
            assertThat(ChildProcess.command(core, OPTIONS, main.getName(), List.of()))
                    .endsWith("-XX:AOTCache=core.aot", "-Xmx1g", "-cp", "core.jar", main.getName());
        }
    }

    @Test
    void shouldStartThePaperVenueLikeThisJvm() {
        assertThat(ChildProcess.command(core, OPTIONS, VenueMain.class.getName(), List.of()))
                .containsSequence("-XX:AOTCache=cell.aot", "-Xmx1g", "-cp", System.getProperty("java.class.path"));
    }

    @Test
    void shouldDropACacheThatDoesNotFit() {
        assertThat(new CoreClassPath("core.jar", "").withAotCache(OPTIONS)).containsExactly("-Xmx1g");
    }
}
