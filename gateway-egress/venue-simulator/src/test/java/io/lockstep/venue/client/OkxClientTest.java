package io.lockstep.venue.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.knowm.xchange.Exchange;
import org.knowm.xchange.ExchangeFactory;
import org.knowm.xchange.ExchangeSpecification;
import org.knowm.xchange.currency.Currency;
import org.knowm.xchange.currency.CurrencyPair;
import org.knowm.xchange.derivative.FuturesContract;
import org.knowm.xchange.dto.Order;
import org.knowm.xchange.dto.account.OpenPosition;
import org.knowm.xchange.dto.marketdata.OrderBook;
import org.knowm.xchange.dto.trade.LimitOrder;
import org.knowm.xchange.dto.trade.MarketOrder;
import org.knowm.xchange.instrument.Instrument;
import org.knowm.xchange.okex.OkexExchange;
import org.knowm.xchange.okex.dto.trade.OkexTradeParams;
import org.knowm.xchange.okex.service.OkexAccountServiceRaw;
import org.knowm.xchange.service.trade.params.orders.DefaultQueryOrderParamInstrument;

/** XChange's OKX module, unmodified: only its address is the paper venue's. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class OkxClientTest {
    private static final CurrencyPair SPOT = CurrencyPair.BTC_USDT;
    private static final FuturesContract SWAP = new FuturesContract("BTC/USDT/SWAP");

    @SuppressWarnings("NullAway.Init")
    private RunningVenue venue;

    @SuppressWarnings("NullAway.Init")
    private Exchange exchange;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        venue = new RunningVenue(directory);
        final ExchangeSpecification specification = new ExchangeSpecification(OkexExchange.class);
        specification.setSslUri(venue.http());
        specification.setHost("127.0.0.1");
        specification.setApiKey(RunningVenue.HMAC_KEY);
        specification.setSecretKey(RunningVenue.SECRET);
        specification.setExchangeSpecificParametersItem("passphrase", "any");
        exchange = ExchangeFactory.INSTANCE.createExchange(specification);
    }

    @AfterAll
    void stop() throws Exception {
        venue.close();
    }

    @Test
    void shouldLoadInstrumentsAndTheMarket() throws Exception {
        assertThat(exchange.getExchangeMetaData().getInstruments()).containsKeys(SPOT, SWAP);
        for (final Instrument instrument : new Instrument[] {SPOT, SWAP}) {
            final OrderBook book = exchange.getMarketDataService().getOrderBook(instrument);
            assertThat(book.getBids().getFirst().getLimitPrice())
                    .isLessThan(book.getAsks().getFirst().getLimitPrice());
            assertThat(exchange.getMarketDataService().getTrades(instrument).getTrades())
                    .isNotEmpty();
            assertThat(exchange.getMarketDataService().getTicker(instrument).getLast())
                    .isPositive();
        }
    }

    @Test
    void shouldPlaceChangeQueryAndCancelOrders() throws Exception {
        final var trades = exchange.getTradeService();
        for (final Instrument instrument : new Instrument[] {SPOT, SWAP}) {
            final BigDecimal far = exchange.getMarketDataService()
                    .getTicker(instrument)
                    .getLast()
                    .multiply(new BigDecimal("0.99"))
                    .setScale(1, RoundingMode.DOWN);
            final String id = trades.placeLimitOrder(new LimitOrder.Builder(Order.OrderType.BID, instrument)
                    .originalAmount(new BigDecimal("0.01"))
                    .limitPrice(far)
                    .build());
            assertThat(trades.getOrder(new DefaultQueryOrderParamInstrument(instrument, id)))
                    .singleElement()
                    .satisfies(found -> assertThat(found.getStatus()).isEqualTo(Order.OrderStatus.OPEN));
            assertThat(trades.changeOrder(new LimitOrder.Builder(Order.OrderType.BID, instrument)
                            .id(id)
                            .originalAmount(new BigDecimal("0.02"))
                            .limitPrice(far.subtract(BigDecimal.ONE))
                            .build()))
                    .isEqualTo(id);
            assertThat(trades.getOpenOrders().getOpenOrders())
                    .singleElement()
                    .satisfies(open ->
                            assertThat(open.getLimitPrice()).isEqualByComparingTo(far.subtract(BigDecimal.ONE)));
            assertThat(trades.cancelOrder(new OkexTradeParams.OkexCancelOrderParams(instrument, id)))
                    .isTrue();
            assertThat(trades.getOpenOrders().getOpenOrders()).isEmpty();
        }
        assertThatThrownBy(() -> trades.placeLimitOrder(new LimitOrder.Builder(Order.OrderType.BID, SPOT)
                        .originalAmount(new BigDecimal("0.0000123"))
                        .limitPrice(BigDecimal.TEN)
                        .build()))
                .hasMessageContaining("lot size");
    }

    @Test
    void shouldKnowWhatItTraded() throws Exception {
        final var trades = exchange.getTradeService();
        trades.placeMarketOrder(new MarketOrder(Order.OrderType.BID, new BigDecimal("0.01"), SWAP));
        assertThat(trades.getOpenPositions().getOpenPositions()).singleElement().satisfies(position -> {
            assertThat(position.getInstrument()).isEqualTo(SWAP);
            assertThat(position.getType()).isEqualTo(OpenPosition.Type.LONG);
        });
        final OkexAccountServiceRaw account = (OkexAccountServiceRaw) exchange.getAccountService();
        assertThat(account.getWalletBalances(List.of(Currency.USDT)).getData())
                .singleElement()
                .satisfies(wallet -> assertThat(new BigDecimal(wallet.getDetails()[0].getCashBalance()))
                        .as("less the fee")
                        .isBetween(new BigDecimal("999000"), new BigDecimal("999999.999")));
        assertThat(account.getTradeFee("SWAP", null, null, null).getData()).hasSize(1);
    }
}
