package io.lockstep.clusternode.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.clusternode.monitoring.TestEngine;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.outbox.InstrumentInfoDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RulesHintsTest {
    @ParameterizedTest
    @CsvSource({"REJECTED, 0, 256, BTCUSDT", "ACCEPTED, 0, 256,", "REJECTED, 9, 256,", "REJECTED, 0, 12,"})
    void shouldNameTheInstrumentOfARejectedOrder(ExecutionKind kind, int shardId, int length, @Nullable String symbol) {
        final UnsafeBuffer input = new UnsafeBuffer(new byte[256]);
        new ExecutionReportEncoder()
                .wrapAndApplyHeader(input, 0, new MessageHeaderEncoder())
                .shardId(shardId)
                .kind(kind);

        final DirectBuffer hint = new RulesHints().after(new TestEngine((_, _, _, _) -> {}).state(), input, 0, length);

        assertThat(
                        hint == null
                                ? null
                                : new InstrumentInfoDecoder()
                                        .wrapAndApplyHeader(hint, 0, new MessageHeaderDecoder())
                                        .symbol())
                .isEqualTo(symbol);
    }
}
