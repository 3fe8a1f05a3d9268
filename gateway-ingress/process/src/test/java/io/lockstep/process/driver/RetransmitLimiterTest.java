package io.lockstep.process.driver;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.services.Await;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RetransmitLimiterTest {
    private static final int GAP = 4 * RetransmitLimiter.MAX_LENGTH;

    private final RetransmitLimiter limiter = new RetransmitLimiter();

    @ParameterizedTest
    @ValueSource(longs = {0, -1_000_000_000, Long.MAX_VALUE - 1_000})
    void shouldIgnoreNaksForAsLongAsTheLastRetransmissionTook(long startNs) {
        assertThat(limiter.allowedLength(startNs, 96)).isEqualTo(96);
        limiter.onRetransmitted(startNs, startNs + MILLISECONDS.toNanos(3));

        assertThat(limiter.allowedLength(startNs + MILLISECONDS.toNanos(5), 96)).isZero();
        assertThat(limiter.allowedLength(startNs + MILLISECONDS.toNanos(6), 96)).isEqualTo(96);
    }

    @Test
    void shouldResumeSoonAfterTheProcessWasPaused() {
        limiter.onRetransmitted(0, SECONDS.toNanos(15));

        assertThat(limiter.allowedLength(MILLISECONDS.toNanos(15_010), 96)).isEqualTo(96);
    }

    @Test
    void shouldMakeAMediaDriverResendOnlyAPartOfALargeGap() throws Exception {
        try (RuntimeDirectory runtime = new RuntimeDirectory("retransmit-test");
                MediaDriver driver = MediaDriver.launch(EmbeddedDriver.context(runtime)
                        .sendChannelEndpointSupplier((channel, status, context) ->
                                new CheckedSender(channel, status, context, PacketCheck.NONE)));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            final Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
            Await.until("the subscription's port", () -> subscription.resolvedEndpoint() != null);
            final Publication publication = aeron.addPublication("aeron:udp?term-length=1m|control-mode=manual", 1);
            publication.addDestination("aeron:udp?endpoint=" + subscription.resolvedEndpoint());
            Await.until("an image", subscription::isConnected);
            final UnsafeBuffer message = new UnsafeBuffer(new byte[16 * 1024]);
            while (publication.position() < GAP) {
                Await.until("room for a message", () -> publication.offer(message) > 0);
                Await.until("its delivery", () -> {
                    subscription.poll((_, _, _, _) -> {}, Integer.MAX_VALUE);
                    return subscription.imageAtIndex(0).position() == publication.position();
                });
            }
            final AtomicCounter resent =
                    driver.context().systemCounters().get(SystemCounterDescriptor.RETRANSMITTED_BYTES);
            final long before = resent.get();

            requestFirstBytes(publication, GAP);

            Await.until("a retransmission", () -> resent.get() > before);
            assertThat(resent.get() - before).isLessThanOrEqualTo(RetransmitLimiter.MAX_LENGTH);
        }
    }

    private static void requestFirstBytes(Publication publication, int length) throws IOException {
        final byte[] packet = new byte[NakFlyweight.HEADER_LENGTH];
        new NakFlyweight(new UnsafeBuffer(packet))
                .sessionId(publication.sessionId())
                .streamId(publication.streamId())
                .termId(publication.initialTermId())
                .length(length)
                .headerType(HeaderFlyweight.HDR_TYPE_NAK)
                .frameLength(packet.length);
        final int port =
                Integer.parseInt(publication.localSocketAddresses().getFirst().replaceFirst(".*:", ""));
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.send(new DatagramPacket(packet, packet.length, InetAddress.getLoopbackAddress(), port));
        }
    }
}
