package io.lockstep.edge.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

final class BotStateTest {
    private static final String CHECKPOINT = """
   [1,{"n":NaN,"_own":1,"last":["deque",3,["decimal","0.1"],null],"by":{"a":["dict",[1,["tuple",2]]]}},{},0]""";

    @Test
    void shouldShowValuesWithoutTheirTypes() {
        assertThat(BotState.of(CHECKPOINT))
                .map(each -> each.name() + "=" + each.value())
                .containsExactly("n=NaN", "last=[0.1, None]", "by={a: {1: [2]}}");
        assertThat(BotState.of("")).isEmpty();
    }

    @Test
    void shouldTolerateAnyCheckpoint() {
        final Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            final int from = random.nextInt(CHECKPOINT.length());
            assertThat(BotState.of(new StringBuilder(CHECKPOINT)
                            .delete(from, from + random.nextInt(20))
                            .toString()))
                    .isNotNull();
        }
    }
}
