package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.portfolio.Owner;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pair 1 and the portfolio 2 share a perpetual. One lot is worth 100 USDT, and a short lot earns 0.01 USDT at each payment. */
final class FundingOwnersTest {
    private static final long HOUR_MS = 3_600_000;
    private static final int PAIR = 1;
    private static final int BOT = 2;

    private final StoryWorld world = new StoryWorld();
    private int ids;

    @Test
    void shouldPayAnOwnerWhoHasClosedSince() {
        begin(11);
        fill(PAIR, -400, 0);
        passUntil(HOUR_MS + 600);
        fill(PAIR, 400, 0);
        pay("4", HOUR_MS);
        assertFunding("4", "0", "0");
    }

    @Test
    void shouldIgnoreAnOwnerWhoHasOpenedSince() {
        begin(11);
        fill(PAIR, -400, 0);
        passUntil(HOUR_MS + 600);
        fill(BOT, 399, 0);
        pay("4", HOUR_MS);
        assertFunding("4", "0", "0");
    }

    @Test
    void shouldUseTheWholeHourIfTheExchangeBooksSecondsLater() {
        begin(11);
        fill(PAIR, -400, 0);
        passUntil(HOUR_MS + 600);
        fill(BOT, -400, 0);
        passUntil(HOUR_MS + 5_000);
        pay("4", HOUR_MS + 3_000);
        assertFunding("4", "0", "0");
    }

    @Test
    void shouldDivideEachPaymentOfAnOutageByItsOwnTime() {
        begin(11);
        fill(PAIR, -400, 0);
        passUntil(4 * HOUR_MS);
        fill(PAIR, 400, HOUR_MS * 3 / 2);
        fill(BOT, 100, HOUR_MS * 5 / 2);
        pay("4", HOUR_MS);
        pay("3", 2 * HOUR_MS);
        pay("-1", 3 * HOUR_MS);
        assertFunding("8", "-2", "0");
    }

    @Test
    void shouldDivideAgainIfAnEarlierFillIsReportedLater() {
        begin(11);
        passUntil(HOUR_MS + 2_000);
        pay("1", HOUR_MS);
        assertFunding("0", "0", "1");
        fill(PAIR, -400, 4_000);
        assertFunding("1", "0", "0");
        fill(BOT, 300, 3_000);
        assertFunding("4", "-3", "0");
    }

    @Test
    void shouldNotMultiplyAPaymentWhileAFillIsMissing() {
        begin(11);
        fill(PAIR, -400, 0);
        fill(BOT, 399, 0);
        passUntil(HOUR_MS + 2_000);
        pay("4", HOUR_MS);
        assertFunding("4", "0", "0");
    }

    @Test
    void shouldGiveOppositeOwnersTheirOwnFunding() {
        begin(11);
        fill(PAIR, -400, 0);
        fill(BOT, 399, 0);
        passUntil(HOUR_MS + 1_000);
        mark(2 * HOUR_MS);
        pay("0.01", HOUR_MS);
        assertFunding("4", "-3.99", "0");
    }

    @Test
    void shouldLetOwnersPayEachOtherIfTheVenuePaysNothing() {
        begin(11);
        fill(PAIR, -400, 0);
        fill(BOT, 400, 0);
        passUntil(HOUR_MS + 1_000);
        mark(2 * HOUR_MS);
        mark(HOUR_MS); // another feed is behind
        mark(2 * HOUR_MS);
        assertFunding("4", "-4", "0");

        fill(BOT, -100, 2_000);
        pay("1", HOUR_MS);
        assertFunding("4", "-3", "0");
    }

    @Test
    void shouldPayTheOwnerBeforeAnAssignment() {
        begin(11);
        fill(BOT, -400, 0);
        passUntil(HOUR_MS + 600);
        run("assign 1 2 -");
        assertThat(shard().owners().units(BOT)).isZero();
        pay("4", HOUR_MS);
        assertFunding("0", "4", "0");
    }

    @Test
    void shouldPayAPortfolioThatHasDroppedThePair() {
        begin(11);
        fill(BOT, -400, 0);
        passUntil(HOUR_MS + 600);
        fill(BOT, 400, 0);
        run("portfolio 2 scripted 0");
        assertThat(shard().owners().find(BOT)).isNull();
        pay("4", HOUR_MS);
        assertFunding("0", "4", "0");
    }

    @Test
    void shouldCountAPaymentOnlyForTheTradeThatHasEarnedIt() {
        begin(11);
        fill(BOT, -400, 0);
        passUntil(HOUR_MS + 600);
        fill(BOT, 400, 0);
        pay("4", HOUR_MS);
        assertThat(tradeFundingUnits()).isEqualTo(400_000_000);

        fill(BOT, -400, 0);
        passUntil(2 * HOUR_MS + 600);
        fill(BOT, 800, 0);
        pay("4", 2 * HOUR_MS);
        assertThat(tradeFundingUnits()).isZero();
        assertFunding("0", "8", "0");
    }

    @Test
    void shouldKeepThePositionsAtWholeHoursThroughManyFills() {
        begin(11);
        fill(PAIR, -400, 0);
        fill(BOT, -100, 0);
        passUntil(HOUR_MS + 600);
        for (int i = 0; i < 400; i++) {
            run("time +20000ms");
            fill(PAIR, 1, 0);
        }
        assertThat(shard().owners().get(PAIR).history().size()).isLessThanOrEqualTo(128);
        pay("5", HOUR_MS);
        assertFunding("4", "1", "0");
    }

    @Test
    void shouldKnowThePositionsFromBeforeALevelRaise() {
        begin(10);
        fill(PAIR, -400, 0);
        passUntil(HOUR_MS + 600);
        run("member 0 11; raise 11");
        fill(PAIR, 400, 0);
        pay("4", HOUR_MS);
        assertFunding("4", "0", "0");
    }

    private void begin(int level) {
        run("begun-at-level " + level + "; pair manual | targetLots=0; portfolio 2 scripted 1");
        mark(HOUR_MS);
    }

    private void mark(long nextMs) {
        run("mark 1 100 fundingPpb=100000 nextMs=" + nextMs);
    }

    private void passUntil(long ms) {
        run("time +" + (ms - world.log().timeNs() / 1_000_000) + "ms");
    }

    private void fill(int ownerId, long lots, long ageMs) {
        ids++;
        run("fill %d/EA-1 %d@100 trade=%d %s shard=1 owner=%d ageMs=%d"
                .formatted(1_000 + ids, Math.abs(lots), ids, lots < 0 ? "SELL" : "BUY", ownerId, ageMs));
    }

    private void pay(String amount, long atMs) {
        run("restart; funding 1 " + ++ids + " " + amount + " atMs=" + atMs + "; restart");
    }

    private void run(String lines) {
        Stream.of(lines.split("; ")).forEach(world::run);
    }

    private Shard shard() {
        return world.host().state().shards().get(1);
    }

    private long tradeFundingUnits() {
        return Objects.requireNonNull(shard().owners().find(BOT))
                .trade()
                .history()
                .fundingUnits();
    }

    /** All fills have one price and no fee, so an owner's PnL is its funding. */
    private void assertFunding(String pair, String bot, String operator) {
        assertFunding(PAIR, pair);
        assertFunding(BOT, bot);
        assertFunding(Owner.OPERATOR, operator);
    }

    private void assertFunding(int ownerId, String expected) {
        final Owner owner = shard().owners().get(ownerId);
        assertThat(BigDecimal.valueOf(owner.realisedUnits(), 8))
                .as("the PnL of owner %d", ownerId)
                .isEqualByComparingTo(expected);
        assertThat(owner.view().fundingUnits()).isEqualTo(owner.realisedUnits());
    }
}
