package io.lockstep.statemachine.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.InstrumentDefinedDecoder;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.session.Role;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class InputTableTest {
    /** Released builds derived the role from the tens of the id. Their rejections of unused ids are in the hash chain too. */
    @Test
    void shouldAuthoriseEveryIdAsReleasedBuildsDo() {
        for (int id = 0; id <= 0xFFFF; id++) {
            final Role released = switch (id / 10) {
                case 3, 7 -> Role.FEED;
                case 4, 6 -> Role.GATEWAY;
                default -> id == InstrumentDefinedDecoder.TEMPLATE_ID ? Role.FEED : Role.OPERATOR;
            };
            assertThat(InputTable.sender(id)).as("id %d", id).isEqualTo(released);
        }
    }

    /** The dispatcher's short path checks none of this. */
    @Test
    void shouldNeedNoLevelOrSpecialDispatcherForAFrequentMessage() {
        assertThat(IntStream.range(0, 256).filter(InputTable::isFrequent))
                .isNotEmpty()
                .allMatch(id -> InputTable.sinceLevel(id) == Levels.FIRST)
                .allMatch(id -> InputFamily.of(id)
                        == (InputTable.sender(id) == Role.FEED ? InputFamily.MARKET : InputFamily.GATEWAYS))
                .noneMatch(id ->
                        VenueDispatcher.handles(id) || LedgerDispatcher.handles(id) || ExternalDispatcher.handles(id));
    }

    @Test
    void shouldKeepTheReleasedFamilies() {
        for (int id = 0; id < 90; id++) {
            final InputFamily released = switch (id / 10) {
                case 1, 8 -> InputFamily.CONFIGURATION;
                case 2, 5 -> InputFamily.COMMANDS;
                case 3, 7 -> InputFamily.MARKET;
                case 4, 6 -> InputFamily.GATEWAYS;
                default -> InputFamily.HOST;
            };
            assertThat(InputFamily.of(id)).as("id %d", id).isEqualTo(released);
        }
    }
}
