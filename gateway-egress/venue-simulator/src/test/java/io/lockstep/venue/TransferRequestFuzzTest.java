package io.lockstep.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.venue.exchange.listing.Market;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The query string of a deposit or withdrawal. */
final class TransferRequestFuzzTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "asset=A",
                "amount=0",
                "amount=-1",
                "amount=1e3",
                "amount=0.000000001",
                "amount=1&amount=1",
                "amount=1&market=swap",
                "amount=1&silent=yes",
                "amount=1&other=1",
                "amount=%"
            })
    void shouldRejectAnInvalidQuery(String query) {
        assertThatIllegalArgumentException().isThrownBy(() -> TransferRequest.parse(query, false));
    }

    @Test
    void shouldReadEveryAmountExactly() {
        final Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            final BigDecimal amount =
                    BigDecimal.valueOf(1 + random.nextLong(1_000_000_000_000_000L - 1), random.nextInt(9));

            assertThat(TransferRequest.parse("asset=BTC&account=a%26b&amount=" + amount.toPlainString(), true))
                    .isEqualTo(new TransferRequest("a&b", Market.SPOT, "BTC", amount.negate(), false));
        }
    }

    @Test
    void shouldFindTheExchangeAtAnyPosition() {
        final Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            final List<String> parts = new ArrayList<>(
                    random.ints(random.nextInt(4)).mapToObj(n -> "amount=" + n).toList());
            final AdminQuery expected = new AdminQuery("okx", String.join("&", parts));
            parts.add(random.nextInt(parts.size() + 1), "exchange=okx");
            final String query = String.join("&", parts);

            assertThat(AdminQuery.parse(query)).isEqualTo(expected);
            assertThatIllegalArgumentException().isThrownBy(() -> AdminQuery.parse(query + "&exchange=bybit"));
        }
    }

    @FuzzTest
    void shouldAcceptOnlyPositiveDeposits(byte[] query) {
        final TransferRequest request;
        try {
            request = TransferRequest.parse(
                    AdminQuery.parse(new String(query, StandardCharsets.UTF_8)).rest(), false);
        } catch (IllegalArgumentException e) {
            assertThat(e.getMessage()).isNotBlank();
            return;
        }
        assertThat(request.amount()).isPositive();
    }
}
