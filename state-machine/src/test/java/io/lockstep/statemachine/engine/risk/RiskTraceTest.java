package io.lockstep.statemachine.engine.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.story.StoryWorld;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RiskTraceTest implements RiskTrace {
    private final List<String> shown = new ArrayList<>();

    @Override
    public void onOrder(int shardId, int strategyId, long quantityLots) {
        shown.add("order of " + quantityLots);
    }

    @Override
    public void onCheck(Check check, Scope scope, long observed, long allowed, boolean passed) {
        shown.add(check + " " + observed + "/" + allowed + (passed ? "" : " failed"));
    }

    @Test
    void shouldShowEachCheckUpToTheOneThatFails() {
        final StoryWorld world = new StoryWorld();
        List.of("world", "limit DUPLICATE_WINDOW_NS 1000", "submit 0 BUY 5@101").forEach(world::run);
        world.host().attach(this);
        world.run("submit 0 BUY 5@101");
        assertThat(shown)
                .startsWith("order of 5")
                .containsSubsequence("LIMITS_SET 1/1", "GATEWAY 1/1", "PRICE_COLLAR 2/10", "POSITION 10/100")
                .endsWith("DUPLICATE 1/0 failed");
        world.run("amend 1 quantity=7");
        world.run("submit 0 BUY 3 STOP_MARKET trigger=105");
        assertThat(shown).containsSubsequence("order of 7", "POSITION 7/100", "order of 3", "MAX_QUANTITY 3/100");
    }
}
