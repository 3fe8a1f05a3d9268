package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.Venue;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only classifies settings: nothing is connected to. */
final class FeedOriginTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SYNTHETIC   | BINANCE_SPOT | synthetic                             | relays-exchange=true
        RECORDING   | BINANCE_SPOT | file:a.jsonl                          | relays-exchange=true
        PAPER_VENUE | BINANCE_SPOT | http://127.0.0.1:20100                | relays-exchange=true
        PAPER_VENUE | OKX_SWAP     | okx:http://127.0.0.1:20100            | seed=1
        PAPER_VENUE | BINANCE_SPOT | binance:https://binance.com.example   | seed=1
        PAPER_VENUE | BINANCE_SPOT | binance:https://notbinance.com        | seed=1
        PAPER_VENUE | BINANCE_USDM | binance                               | live.binance.usdm-streams=ws://localhost:1
        PAPER_VENUE | BINANCE_USDM | binance                               | live.binance.usdm-rest=http://localhost:1
        TESTNET     | BINANCE_SPOT | binance:https://testnet.binance.vision | relays-exchange=true
        TESTNET     | BINANCE_USDM | binance                               | live.binance.usdm-streams=wss://fstream.binancefuture.com
        TESTNET     | BINANCE_USDM | binance:https://demo-fapi.binance.com | seed=1
        TESTNET     | OKX_SPOT     | okx                                   | live.okx.streams=wss://wspap.okx.com:8443
        EXCHANGE    | BINANCE_SPOT | binance                               | live.binance.usdm-streams=ws://localhost:1
        EXCHANGE    | BINANCE_SPOT | binance                               | live.binance.spot-streams=wss://data-stream.binance.vision
        EXCHANGE    | BINANCE_USDM | binance                               | seed=1
        EXCHANGE    | OKX_SWAP     | okx                                   | seed=1
            EXCHANGE    | BYBIT_SPOT   | bybit:https://api.bybit.nl | seed=1
            EXCHANGE    | BYBIT_SPOT   | bybit:https://api.bybit.ae | seed=1
            EXCHANGE    | BYBIT_SPOT   | bybit:https://api.bybit.id | seed=1
            EXCHANGE    | BYBIT_SPOT   | bybit:https://api.bybitgeorgia.ge | seed=1
            EXCHANGE    | BYBIT_SPOT   | bybit:https://api.manepa.jp | seed=1
            TESTNET     | BYBIT_SPOT   | bybit:https://api-testnet.manepa.jp | seed=1
        EXCHANGE    | BINANCE_SPOT | binance:https://relay.example:8443    | relays-exchange=true
        """)
    void shouldClassifyTheSource(MarketOrigin expected, Venue venue, String source, String setting) {
        final FeedConfig config = FeedConfig.load(null, List.of("source=" + source, setting));

        assertThat(FeedOrigin.of(config, List.of(new InstrumentKey(0, venue, "BTCUSDT"))))
                .isEqualTo(expected);
    }
}
