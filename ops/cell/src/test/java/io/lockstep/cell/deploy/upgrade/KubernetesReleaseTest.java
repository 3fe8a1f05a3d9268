package io.lockstep.cell.deploy.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.deploy.Shell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With recorded shapes of kubectl's output. The chaos scenario {@code kubernetes} uses a real cluster. */
final class KubernetesReleaseTest {
    private static final String SETS = """
            {"items": [
              {"metadata": {"name": "r-member"}, "status": {"updateRevision": "new"},
               "spec": {"replicas": 3, "template": {"metadata": {"labels": {"app.kubernetes.io/component": "member"}}}}},
              {"metadata": {"name": "r-gateway"}, "status": {"updateRevision": "new"},
               "spec": {"replicas": 1, "ordinals": {"start": 1},
                        "template": {"metadata": {"labels": {"app.kubernetes.io/component": "gateway"}}}}}]}""";

    private final Map<String, String> responses = new HashMap<>(Map.of(
            "get statefulsets -l app.kubernetes.io/instance=r -o json",
            SETS,
            "get pods -l app.kubernetes.io/instance=r -o json",
            "{\"items\": [%s, %s, %s]}"
                    .formatted(
                            pod("r-member-0", "old", "True"),
                            pod("r-member-1", "new", "True"),
                            pod("r-gateway-1", "old", "True")),
            "exec r-member-0 -c lockstep -- lockstep-probe 20006 /status",
            "{}"));

    private final KubernetesRelease release = new KubernetesRelease(
            command -> Optional.ofNullable(responses.get(String.join(" ", command)))
                    .map(output -> new Shell.Result(0, output))
                    .orElse(new Shell.Result(1, "not found")),
            List.of(),
            "r");

    private static String pod(String name, String revision, String isReady) {
        return """
                {"metadata": {"name": "%s", "uid": "%s", "labels": {"controller-revision-hash": "%s"}},
                 "spec": {"containers": [{"ports": [{"name": "status", "containerPort": 20006}]}]},
                 "status": {"conditions": [{"type": "Initialized", "status": "True"}, {"type": "Ready", "status": "%s"}]}}""".formatted(name, revision, revision, isReady);
    }

    @Test
    void shouldCountAMissingPodAsAMember() throws IOException {
        final List<Platform.Unit> units = release.units();

        assertThat(units)
                .containsExactly(
                        new Platform.Unit("r-member-0", Platform.Group.MEMBER, true),
                        new Platform.Unit("r-member-1", Platform.Group.MEMBER, false),
                        new Platform.Unit("r-member-2", Platform.Group.MEMBER, false),
                        new Platform.Unit("r-gateway-1", Platform.Group.GATEWAY, true));
        assertThat(release.status(units.get(0))).contains("{}");
        assertThat(release.status(units.get(2))).isEmpty();
    }

    @Test
    void shouldWaitForAReadySuccessor() throws IOException {
        final Platform.Unit member = release.units().getFirst();
        final List<Boolean> isBack = new ArrayList<>();
        for (final String pod : List.of(
                pod("r-member-0", "old", "True"),
                pod("r-member-0", "new", "False"),
                pod("r-member-0", "new", "True"))) {
            responses.put("get pod r-member-0 -o json", pod);
            isBack.add(release.isBack(member));
        }

        assertThat(isBack).containsExactly(false, false, true);
    }
}
