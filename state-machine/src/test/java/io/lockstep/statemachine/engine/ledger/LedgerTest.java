package io.lockstep.statemachine.engine.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.Limits;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LedgerTest {
    private static final long[] EDGES = {-Long.MAX_VALUE, -2, 0, 3, Long.MAX_VALUE};
    private static final BigInteger MAX = BigInteger.valueOf(Long.MAX_VALUE);

    private final Limits limits = new Limits();
    private final Assets assets = new Assets(limits);
    private final LedgerAccount wallet = new LedgerAccount(7, LedgerKind.WALLET, 0, 0);

    @Test
    void shouldCalculateBeyond64Bits() {
        for (long first : EDGES) {
            for (long second : EDGES) {
                final LedgerAccount account = new LedgerAccount(0, LedgerKind.WALLET, 0, 0);
                account.add(first);
                account.add(second);
                assertBalance(account, BigInteger.valueOf(first).add(BigInteger.valueOf(second)));
            }
        }
    }

    private static void assertBalance(LedgerAccount account, BigInteger balance) {
        assertThat(account.balanceUnits()).isEqualTo(clamp(balance));
        for (long low : EDGES) {
            for (int wraps = 0; wraps < 2; wraps++) {
                final BigInteger other = BigInteger.valueOf(wraps).shiftLeft(64).add(BigInteger.valueOf(low));
                assertThat(account.distanceTo(wraps, low)).isEqualTo(clamp(other.subtract(balance)));
            }
        }
    }

    private static long clamp(BigInteger units) {
        return units.min(MAX).max(MAX.negate()).longValueExact();
    }

    @Test
    void shouldPostNothingUnlessEachAssetBalances() {
        final PostingGroup group = new PostingGroup();
        group.add(wallet, 5);
        group.add(new LedgerAccount(1, LedgerKind.CAPITAL, 0, 1), -5);
        assertThatIllegalStateException().isThrownBy(group::post).withMessageContaining("sum to 5");
        assertThat(wallet.balanceUnits()).isZero();
    }

    /** A fee names its asset in UTF-8, and must reach the wallet that the instrument has opened. */
    @ParameterizedTest
    @ValueSource(strings = {"BTC", "1000000MOGUS", "ÉCU", "币安人生", "\u0080\u0800"})
    void shouldNameAssetsInUtf8(String name) {
        final int id = assets.idOf(name);
        assertThat(assets.name(id).getBytes(StandardCharsets.ISO_8859_1))
                .isEqualTo(name.getBytes(StandardCharsets.UTF_8));
        assertThat(assets.idOf(assets.head(id), assets.tail(id))).isEqualTo(id);
    }

    @Test
    void shouldSeparateAssetsWithTheSameHashKey() {
        for (int round = 0; round < 2; round++) {
            assertThat(assets.idOf("COINAXYZB")).isZero();
            assertThat(assets.idOf("COINBXYZA")).isOne();
        }
        assertThat(assets.idOf("")).isEqualTo(Assets.NONE);
        assertThat(assets.idOf("THIRTEENBYTES")).isEqualTo(Assets.NONE);
    }

    @Test
    void shouldKeepToItsCapacities() {
        for (int id = 0; assets.hasRoom(1); id++) {
            assertThat(assets.idOf("A" + id)).isEqualTo(id);
        }
        assertThat(assets.idOf("BTC")).isEqualTo(Assets.NONE);
        assertThat(assets.end()).isEqualTo(limits.of(Limit.ASSETS));
        final Ledger ledger = new Ledger(limits);
        for (int id = 0; ledger.hasRoom(1); id++) {
            assertThat(ledger.account(LedgerKind.WALLET, id / 100, id % 100)).isNotNull();
        }
        assertThat(ledger.account(LedgerKind.CAPITAL, 0, 0)).isNull();
        assertThat(ledger.size()).isEqualTo(limits.of(Limit.LEDGER_ACCOUNTS));
    }

    @Test
    void shouldKeepTheLatestBookings() {
        final RecentBookings recent = new RecentBookings();
        for (int i = 0; i < RecentBookings.CAPACITY + 2; i++) {
            recent.add(i);
            recent.addLeg(wallet, -i);
        }
        assertThat(recent.size()).isEqualTo(RecentBookings.CAPACITY);
        for (int place : new int[] {0, RecentBookings.CAPACITY - 1}) {
            assertThat(recent.venueTimeNs(place)).isEqualTo(place + 2L);
            assertThat(recent.legs(place)).isOne();
            assertThat(recent.ledgerIndex(place, 0)).isEqualTo(7);
            assertThat(recent.amountUnits(place, 0)).isEqualTo(-place - 2L);
        }
    }
}
