package io.lockstep.cell.deploy.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.Unit;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class RollingUpgradeTest {
    private final FakeCell cell = new FakeCell();

    private static final class FakeCell implements Platform {
        private final List<String> restarted = new ArrayList<>();
        private final Set<String> down = new HashSet<>();
        private final Set<String> lagging = new HashSet<>();
        private String leader = "member-0";
        private String trader = "gateway-1";
        private int account = 7;
        private String bookPhase = "SYNCED";
        private Consumer<String> onRestart = _ -> {};

        @Override
        public List<Unit> units() {
            return List.of(
                    new Unit("feed-1", Group.FEED, true),
                    new Unit("edge", Group.OTHER, false),
                    new Unit("gateway-1", Group.GATEWAY, true),
                    new Unit("gateway-2", Group.GATEWAY, true),
                    new Unit("member-0", Group.MEMBER, true),
                    new Unit("member-1", Group.MEMBER, true),
                    new Unit("member-2", Group.MEMBER, true));
        }

        @Override
        public Optional<String> status(Unit unit) {
            final String name = unit.name();
            final String json = switch (unit.group()) {
                case GATEWAY -> "{\"accounts\":[{\"id\":%d,\"trading\":%s}]}".formatted(account, name.equals(trader));
                case FEED -> "{\"books\":[{\"phase\":\"%s\"}]}".formatted(bookPhase);
                case MEMBER, OTHER ->
                    "{\"role\":\"%s\",\"commitPosition\":100,\"position\":%d}"
                            .formatted(name.equals(leader) ? "LEADER" : "FOLLOWER", lagging.contains(name) ? 50 : 100);
            };
            return Optional.of(json).filter(_ -> !down.contains(name));
        }

        @Override
        public void restart(Unit unit) {
            restarted.add(unit.name());
            down.remove(unit.name());
            onRestart.accept(unit.name());
        }

        @Override
        public boolean isBack(Unit unit) {
            return !down.contains(unit.name());
        }
    }

    private void upgrade() throws IOException {
        new RollingUpgrade(cell, Duration.ZERO, Duration.ZERO, _ -> {}).run();
    }

    @Test
    void shouldRestartFollowersThenTheLeaderThenGatewaysThenOthers() throws IOException {
        upgrade();

        assertThat(cell.restarted)
                .containsExactly("member-1", "member-2", "member-0", "gateway-2", "gateway-1", "feed-1");
    }

    @Test
    void shouldKeepTheLeaderForLastAfterAnElection() throws IOException {
        cell.onRestart = _ -> cell.leader = "member-2";
        upgrade();

        assertThat(cell.restarted).startsWith("member-1", "member-0", "member-2");
    }

    @Test
    void shouldStartWithAMemberThatIsDown() throws IOException {
        cell.down.add("member-2");
        upgrade();

        assertThat(cell.restarted).startsWith("member-2", "member-1", "member-0");
    }

    @Test
    void shouldStopNoMemberWhileAnotherLags() {
        cell.lagging.add("member-2");

        assertThatThrownBy(this::upgrade)
                .hasMessageContainingAll("member-1 was not restarted", "member-2 has not caught up");
        assertThat(cell.restarted).isEmpty();
    }

    @Test
    void shouldStopAtAMemberThatDoesNotComeBack() {
        cell.onRestart = cell.down::add;

        assertThatThrownBy(this::upgrade).hasMessageContaining("member-1 was restarted, and after 0 s it is not ready");
        assertThat(cell.restarted).containsExactly("member-1");
    }

    @Test
    void shouldStopIfTradingEndsWithTheLeadersRestart() {
        cell.onRestart = name -> cell.trader = name.equals(cell.leader) ? "" : cell.trader;

        assertThatThrownBy(this::upgrade).hasMessageContaining("no gateway trades the accounts [7]");
        assertThat(cell.restarted).endsWith("member-0");
    }

    @Test
    void shouldNotWaitForAnAccountThatWasRemoved() throws IOException {
        cell.onRestart = name -> cell.account = name.equals("gateway-1") ? 8 : cell.account;
        upgrade();

        assertThat(cell.restarted).endsWith("feed-1");
    }

    @Test
    void shouldWaitForTheBooksOfAFeed() {
        cell.onRestart = name -> cell.bookPhase = name.equals("feed-1") ? "BUFFERING" : "SYNCED";

        assertThatThrownBy(this::upgrade)
                .hasMessageContainingAll("feed-1 was restarted", "0 books in sync instead of 1");
    }

    @Test
    void shouldStopIfTradingDoesNotResume() {
        cell.onRestart = name -> cell.trader = name.equals(cell.trader) ? "" : cell.trader;

        assertThatThrownBy(this::upgrade).hasMessageContaining("no gateway trades the accounts [7]");
        assertThat(cell.restarted).endsWith("gateway-1");
    }
}
