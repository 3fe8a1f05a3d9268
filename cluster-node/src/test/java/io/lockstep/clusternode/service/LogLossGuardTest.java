package io.lockstep.clusternode.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.codecs.log.LogLossReportEncoder;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogLossGuardTest {
    private static final int MEMBER = 1;
    private static final int GATEWAY = 2;
    private static final int OPERATOR = 3;

    @TempDir
    private Path directory;

    private final LogLossGuard guard = new LogLossGuard();
    private final EngineHost host =
            new EngineHost((_, _) -> null, (_, _, _, _) -> {}, new HashGuard(-1), (_, _, _) -> {});

    private void startFromBackup(int level) throws IOException {
        host.onNewTerm(0, level);
        host.onSessionOpened(1, 1, MEMBER, "MEMBER:member-0".getBytes(StandardCharsets.US_ASCII));
        host.onSessionOpened(2, 1, GATEWAY, "GATEWAY:gateway-1".getBytes(StandardCharsets.US_ASCII));
        host.onSessionOpened(3, 1, OPERATOR, "OPERATOR:operator".getBytes(StandardCharsets.US_ASCII));
        final LogEndMarkers marks = new LogEndMarkers(directory);
        marks.markAsBackup();
        guard.arm(marks, "of a test");
    }

    private void report(int session, boolean isLeader) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[32]);
        new LogLossReportEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        guard.onNewInput(host.state(), session, buffer, 0, buffer.capacity(), isLeader);
    }

    @Test
    void shouldAdmitGatewaysOnlyAfterAMembersReport() throws IOException {
        startFromBackup(Levels.NEWEST);
        guard.onTimer(host.state(), 1, true);
        guard.onTimer(host.state(), 2 * LogLossGuard.OLDER_BUILD_TIMEOUT_NS, true);
        report(OPERATOR, true);
        report(GATEWAY, true);
        assertThat(guard.isReportDue()).isTrue();
        assertThat(guard.admitsGateways()).isFalse();

        report(MEMBER, true);
        assertThat(guard.isReportDue()).isFalse();
        assertThat(guard.admitsGateways()).isTrue();
        assertThat(new LogEndMarkers(directory).onStart("boot", true)).isEmpty();
    }

    @Test
    void shouldTrustALeaderThatAdmittedAGateway() throws IOException {
        startFromBackup(Levels.NEWEST);
        report(OPERATOR, false);
        assertThat(guard.isArmed()).isTrue();
        report(GATEWAY, false);
        assertThat(guard.isArmed()).isFalse();
    }

    @Test
    void shouldNotBlockGatewaysForeverBesideAnOlderBuild() throws IOException {
        startFromBackup(5);
        guard.onTimer(host.state(), 1, true);
        assertThat(guard.isReportDue()).isFalse();
        assertThat(guard.admitsGateways()).isFalse();

        guard.onTimer(host.state(), 2 + LogLossGuard.OLDER_BUILD_TIMEOUT_NS, true);
        assertThat(guard.admitsGateways()).isTrue();

        host.onStateReport(0, 0, 0, Levels.NEWEST);
        guard.onTimer(host.state(), 3 + LogLossGuard.OLDER_BUILD_TIMEOUT_NS, true);
        assertThat(guard.isReportDue()).isTrue();
    }

    @Test
    void shouldWaitForBuildsThatKeepTheStops() throws IOException {
        startFromBackup(7);
        guard.onTimer(host.state(), 1, true);
        assertThat(guard.isReportDue()).isFalse();

        guard.onTimer(host.state(), 2 + LogLossGuard.OLDER_BUILD_TIMEOUT_NS, true);
        assertThat(guard.isReportDue()).isTrue();
        assertThat(guard.admitsGateways()).isFalse();
    }
}
