package io.lockstep.gatewayegress.venue.binance;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rows have the fields of the types in Binance's own client. */
final class WalletHistoryFuzzTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            DEPOSITS | [{'id':'1','coin':'A','amount':'1','status':6,'insertTime':1,'completeTime':2},{'status':0}] | [A 100000000 at 2000000]
            DEPOSITS | [{'status':1,'walletType':1}] | []
            WITHDRAWALS | [{'id':'a1','coin':'A','amount':'1','transactionFee':'0.5','status':4,'applyTime':'1970-01-01 00:00:01'}] | [A -150000000 at 1000000000]
            WITHDRAWALS | [{'status':3}] | []
            CONVERSIONS | {'list':[{'orderId':1,'orderStatus':'SUCCESS','fromAsset':'A','fromAmount':'0.0002','toAsset':'B','toAmount':'0.0003','createTime':1}]} | [A -20000 at 1000000, B 30000 at 1000000]
            TO_FUTURES | {'total':1,'rows':[{'tranId':1,'asset':'A','amount':'1','status':'CONFIRMED','timestamp':1}]} | [A -100000000 at 1000000]
            FROM_FUNDING | {'total':0} | []
            FROM_OTHER_ACCOUNT | [{'tranId':1,'asset':'A','qty':'1','status':'SUCCESS','toAccountType':'SPOT','time':1}] | [A 100000000 at 1000000]
            TO_OTHER_ACCOUNT | [{'status':'SUCCESS','fromAccountType':'USDT_FUTURE'}] | []
            """)
    void shouldReadARowAndSurviveSeededDamage(WalletHistory list, String body, String expected) throws IOException {
        final String json = body.replace('\'', '"');
        assertThat(list.read(FlatJson.parse(json), new Skipping()).stream()
                        .map(each -> each.asset() + " " + each.amountUnits() + " at " + each.venueTimeNs())
                        .toList())
                .hasToString(expected);
        final Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            final byte[] damaged = json.getBytes(StandardCharsets.UTF_8);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(' ', '~');
            shouldReadOrReject(damaged);
        }
    }

    @FuzzTest
    void shouldReadOrReject(byte[] body) {
        for (final WalletHistory list : WalletHistory.values()) {
            try {
                assertThat(list.read(FlatJson.parse(new String(body, StandardCharsets.UTF_8)), new Skipping()))
                        .allMatch(each -> each.transactionId() > 0);
            } catch (IOException e) {
                assertThat(e.getMessage()).isNotBlank();
            }
        }
    }
}
