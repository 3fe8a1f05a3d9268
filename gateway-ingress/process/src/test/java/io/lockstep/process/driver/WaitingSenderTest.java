package io.lockstep.process.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WaitingSenderTest {
    private static final int SESSION = 7;
    private static final int STREAM = 100;
    private static final int TERM = Integer.MAX_VALUE;
    private static final int OFFSET = 4_096;

    private final WaitingSender sender = new WaitingSender();

    @ParameterizedTest
    @CsvSource({
        "0, 8192, 2147483647/4096",
        "1, 32, 2147483647/4096",
        "0, 32, 2147483647/32",
        "-1, 8192, 2147483646/8192"
    })
    void shouldTakeNoReceiverToBeFurtherThanItself(int termsAhead, int offset, String taken) {
        send(0);
        assertThat(taken(SESSION, TERM + termsAhead, offset)).isEqualTo(taken);
    }

    @Test
    void shouldLeaveOtherSessionsAsTheyAre() {
        send(0);
        assertThat(taken(SESSION + 1, TERM, 8_192)).isEqualTo(TERM + "/8192");
    }

    @Test
    void shouldForgetWhereItStoodWhenItSendsAgain() {
        send(0);
        send(DataHeaderFlyweight.HEADER_LENGTH);
        assertThat(taken(SESSION, TERM, 8_192)).isEqualTo(TERM + "/8192");
    }

    /** @param frameLength 0 is a heartbeat */
    private void send(int frameLength) {
        final DataHeaderFlyweight packet =
                new DataHeaderFlyweight(ByteBuffer.allocate(DataHeaderFlyweight.HEADER_LENGTH));
        packet.headerType(HeaderFlyweight.HDR_TYPE_DATA).frameLength(frameLength);
        packet.sessionId(SESSION).streamId(STREAM).termId(TERM).termOffset(OFFSET);
        sender.onSent(packet, packet.capacity());
    }

    private String taken(int session, int term, int offset) {
        final StatusMessageFlyweight status =
                new StatusMessageFlyweight(ByteBuffer.allocate(StatusMessageFlyweight.HEADER_LENGTH));
        status.sessionId(session).streamId(STREAM).consumptionTermId(term).consumptionTermOffset(offset);
        sender.onStatus(status);
        return status.consumptionTermId() + "/" + status.consumptionTermOffset();
    }
}
