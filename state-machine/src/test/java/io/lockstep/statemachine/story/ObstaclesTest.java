package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.headline.Obstacle;
import io.lockstep.statemachine.headline.Obstacles;
import io.lockstep.statemachine.headline.TradingStatus;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The headline names what other owners and other shards put in a strategy's way. */
final class ObstaclesTest {
    private final StoryWorld world = new StoryWorld();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NONE            | limit GROSS_EXPOSURE_UNITS 900; fill 0/EA-0 2@10 trade=1 shard=1; feed 1 STALE
            NONE            | limit GROSS_EXPOSURE_UNITS 900 strategy 1; fill 0/EA-0 4@10 trade=1 shard=1; feed 1 STALE
            STALE_VALUATION | limit GROSS_EXPOSURE_UNITS 900; fill 0/EA-0 4@10 trade=1 shard=1; feed 1 STALE
            SHARED_LEVERAGE | submit 2 BUY 1@98; call 1 leverage 0 5
            SHARED_BACKSTOP | limit BACKSTOP_PPM 20000; limit BACKSTOP_OWNERS 1; fill 0/EA-0 1@100 trade=1 shard=2; set-stop 2 - 90
            NO_PAIRS        | select 1 5
            IN_DOUBT        | member 0 10; log-loss; agreed trading ACTIVE
            """)
    void shouldAgreeWithTheNextEntry(Obstacle expected, String lines) {
        Stream.of(("three-markets; portfolio 1 scripted 2 0; start 1; " + lines).split("; "))
                .forEach(world::run);

        assertThat(Obstacles.of(world.host().state()).getFirst().obstacle()).isEqualTo(expected);
        assertThat(world.run("call 1 position 0 1").stream().anyMatch(answer -> answer.contains(" place ")))
                .isEqualTo(expected == Obstacle.NONE);
    }

    private String headline(String lines) {
        Stream.of(lines.split("; ")).forEach(world::run);
        return String.join(
                "\n",
                TradingStatus.of(world.host().state())
                        .headline(VenueEnvironment.PAPER, Set.of())
                        .lines());
    }

    @Test
    void shouldWarnOfLevelNinesLeverageUntilEachStrategyHasStartedAgain() {
        headline(
                "begun-at-level 9; three-markets; portfolio 1 scripted 2 0; portfolio 2 scripted 2 0; start 1; start 2");
        headline("venue-margin 2 ISOLATED 2 value 0:10000:0; call 1 leverage 0 2; leverage-result 2 1");
        assertThat(warningsAfter("member 0 11; raise 11"))
                .singleElement()
                .asString()
                .startsWith("The strategies on BTCUSDT.usdm#1 may use another strategy's leverage");
        assertThat(warningsAfter("call 1 leverage 0 2")).hasSize(1);
        assertThat(warningsAfter("stop 2; start 2")).isEmpty();
    }

    private List<String> warningsAfter(String lines) {
        headline(lines);
        return TradingStatus.of(world.host().state()).warnings();
    }

    @Test
    void shouldNameAnOversizedEntryUntilOnePassesOnItsShard() {
        headline("three-markets; portfolio 1 scripted 2 0; start 1; limits 2 maxOrder=2");
        assertThat(headline("call 1 buy 0 5@99"))
                .contains("ENTRIES REJECTED", "The last entry of", "QUANTITY_ABOVE_MAXIMUM");
        assertThat(headline("call 1 position 1 1; fill 2/EA-1 1@101 trade=1")).contains("ENTRIES REJECTED");
        assertThat(headline("call 1 position 0 1; fill 3/EA-1 1@101 trade=2 shard=2"))
                .doesNotContain("REJECTED");
    }

    @Test
    void shouldNameRepeatedRejectionsByTheVenueUntilTheStrategyStops() {
        String text = headline("three-markets; portfolio 1 scripted 0; start 1");
        for (int order = 1; order <= 3; order++) {
            assertThat(text).doesNotContain("REJECTED");
            text = headline("call 1 position 0 1; report " + order + "/EA-1 REJECTED");
        }
        assertThat(text).contains("The last 3 entries of", "rejected by the venue");
        assertThat(headline("stop 1")).doesNotContain("REJECTED");
    }

    @Test
    void shouldNameThePendingApprovalInsteadOfAnotherRequest() {
        assertThat(headline("three-markets; portfolio 1 scripted 0; start 1; trading HALTED"
                        + "; call 1 buy 0 1@99".repeat(3)))
                .contains("To resume");
        assertThat(headline("trading ACTIVE"))
                .contains("suspends its stops", "lockstep command approve ")
                .doesNotContain("To resume", "REJECTED");
    }
}
