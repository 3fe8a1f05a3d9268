package io.lockstep.compatibility.instruments;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.codecs.log.Venue;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.SetStop;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.services.ExtremeInstrument;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.Protection;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A spot purchase pays its fee in the coin. If that fee is unreadable, the exits must still fit the wallet. */
final class UnreadableFeeTest {
    private static final BigDecimal PRICE = new BigDecimal("100000");
    private static final BigDecimal DEPTH = BigDecimal.TEN;

    /** How the price falls to the stop. */
    enum Exit {
        STOP,
        STOP_AFTER_A_TAKEOVER,
        BACKSTOP
    }

    @TempDir
    private Path directory;

    static Stream<Arguments> exits() {
        return Stream.of(Venue.BINANCE_SPOT, Venue.OKX_SPOT, Venue.BYBIT_SPOT)
                .flatMap(venue -> Stream.of(Exit.values()).map(exit -> Arguments.of(venue, exit)));
    }

    @ParameterizedTest
    @MethodSource("exits")
    void shouldSellThePosition(Venue venue, Exit exit) throws IOException {
        try (SweepCell cell = start(venue)) {
            cell.exchange.damage = text -> text.replaceAll("\"(n|commission|fee|fillFee|execFee)\":\"", "$0x");
            cell.operators.command(PlaceOrder.class, "shard=0 side=BUY quantity=1 type=MARKET");
            cell.await("the purchase", () -> cell.shard().position().units() > 0);
            assertThat(cell.shard().position().units()).isEqualTo(99_000_000);
            assertThat(cell.exchange.heldUnits(0)).isEqualTo(99_900_000);
            cell.publish(PRICE, DEPTH);
            cell.operators.command(new SetStop("0", null, "95000"));

            if (exit == Exit.STOP_AFTER_A_TAKEOVER) {
                cell.gateway.start(true);
            }
            cell.await(
                    "a backstop",
                    () -> cell.gateway.isTrading()
                            && Stream.of(new Protection(cell.log.state()).positions())
                                    .anyMatch(each -> each.backstop().state() == BackstopState.CONFIRMED));

            if (exit == Exit.BACKSTOP) {
                cell.publishAtVenue(new BigDecimal("93000"), DEPTH);
            } else {
                cell.publish(new BigDecimal("94600"), DEPTH);
            }

            cell.await("the sale", () -> cell.shard().position().units() == 0);
            assertThat(cell.exchange.heldUnits(0)).isEqualTo(900_000);
            assertThat(cell.story()).noneMatch(line -> line.contains("REJECTED"));
        }
    }

    private SweepCell start(Venue venue) throws IOException {
        final ExtremeInstrument btc = ExtremeInstrument.named(venue, venue == Venue.OKX_SPOT ? "BTC-USDT" : "BTCUSDT");
        final SweepCell cell = new SweepCell(
                new ListedEntry(venue, new ObjectMapper().readTree(btc.entry())),
                InstrumentSweepTest.read(
                                venue,
                                ExtremeInstrument.response(venue, List.of(btc.entry())),
                                List.of(new InstrumentKey(0, venue, btc.symbol())),
                                new Refusals())
                        .getFirst(),
                VirtualTime.START_NS,
                directory);
        cell.publish(PRICE, DEPTH);
        cell.start();
        cell.publish(PRICE, DEPTH);
        return cell;
    }
}
