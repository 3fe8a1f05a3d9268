package io.lockstep.gatewayegress.venue.binance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A spot buy pays its fee in the asset bought, whose name may be in any script. */
final class AssetNamesTest {
    private static final VenueShard SHARD = BinanceSessionTest.shard(Venue.BINANCE_SPOT);

    private static FlatJson json(String text) throws IOException {
        return FlatJson.only(FlatJson.parse(text.replace('\'', '"')));
    }

    @ParameterizedTest
    @ValueSource(strings = {"币安人生", "РУБ", "1000SATS", "ABCDEFGHIJKL"})
    void shouldReadTheAssetOfFeesAndTransfers(String asset) throws IOException {
        final FlatJson listed = json("{'orderId':1,'id':2,'isBuyer':true,'isMaker':false,'price':'1','qty':'1',"
                + "'commission':'0.001','commissionAsset':'" + asset + "','time':1}");
        final FlatJson streamed =
                json("{'c':'a','i':1,'t':2,'S':'BUY','L':'1','l':'1','n':'0.001','N':'" + asset + "','m':false,'T':1}");
        assertThat(BinanceDialect.SPOT.trade(listed, SHARD).feeAsset()).isEqualTo(asset);
        assertThat(BinanceDialect.streamTrade(streamed, "", SHARD).feeAsset()).isEqualTo(asset);
        assertThat(BinanceDialect.balanceUpdate(json("{'a':'" + asset + "','d':'1','T':1}"), "")
                        .asset())
                .isEqualTo(asset);

        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[ExecutionReportEncoder.BLOCK_LENGTH]);
        new ExecutionReportEncoder().wrap(buffer, 0).feeAsset(asset);
        assertThat(new ExecutionReportDecoder()
                        .wrap(buffer, 0, buffer.capacity(), ExecutionReportDecoder.SCHEMA_VERSION)
                        .feeAsset())
                .isEqualTo(asset);
    }

    @ParameterizedTest
    @ValueSource(strings = {"币安人生币", "ABCDEFGHIJKLM", "A B", "A\0", "\uD83D"})
    void shouldRejectWhatTheLogCannotStore(String asset) {
        assertThatThrownBy(() -> BinanceDialect.asset(asset)).isInstanceOf(IOException.class);
    }
}
