package io.lockstep.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.simulation.world.TradedMarket;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Timeout(300)
final class ProgramWorldsTest {
    @Test
    void shouldPrintTheWorstResultsOfHedges() {
        final StringWriter out = new StringWriter();

        final int code = SimulateMain.commandLine()
                .setOut(new PrintWriter(out))
                .execute("--hedges", "--seed=1", "--seeds=2", "--json");

        assertThat(out.toString())
                .contains("\"worlds\":2", "longestUnreportedSeconds", "highestFailedHedgeCostUsdt", "\"failures\":[]");
        assertThat(code).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            longs = {
                40_071, // a fee of a SHIB account was booked as rounding
                45_020, // a stop that became an entry counted -1 slices, and 65,535 after a restore
                141_005, // the modelled gateway did not replace a silent stream, unlike a real one
                150_396, // a silent stream hid a fill, so the liquidation price was that of the former position
                150_987, // the second leg's rest became tradable first, and the first leg's rest stayed open
                160_862, // an owner's part of a fee in BNB was rounded up
                161_341, // after a restore and two takeovers, a stop waited for the next read of the transfers
                161_412, // another owner's stop took the backstop of the second leg between a slice and its hedge
                171_571, // the pair opened just after a feed had failed, and its last price became the basis
                180_958, // a close that waited for an entry in doubt took the stop of the next hedged target with it
                180_975, // the engine undid an operator's amendment of a slice in one order
                191_924, // the legs' feeds failed in turn, and two moves that each missed counted as a new basis
                201_185, // late bookings delayed the comparison after a restore, for which a hedged exit waited
                230_404, // near liquidation, the close waited for a hedge that filled a little at a time
                251_318, // a slice was sent beside a cancelled entry of its owner, and both filled
                261_238, // a backstop filled a tick strategy's stop, which later slices had outgrown
                281_580, // a hedged entry was accepted, although the margin guard had to close its fill
                290_114, // a flat hedged position's first basis lowered the day's start of unhedged positions
                290_197, // a deposit and a later withdrawal at Binance got the same derived id
                290_274, // the stop of a hedged entry that was called off closed the leg's earlier position
                290_404, // a take-profit that the venue kept rejecting held back the entries of other legs
                300_108, // the feeds of an instrument and of its partner both failed at midnight
                300_674, // a limit that cancelled a repriced slice was reported as failing orders
                301_257, // a funding payment from before a level raise was multiplied by 75
                302_093, // after a takeover, an isolated position at OKX had the terms of cross margin
                303_185, // a silent feed hid the loss of another position in the same cross margin
                304_069, // a lagging leg's old price confirmed a false basis
                306_143, // a move during a late fill report became the first basis, and a peak
                310_274, // another strategy's leverage request blocked the hedge of an open slice
                321_408, // the fill that opened a position caused a halt, which cancelled its OCO target
                322_096, // a real peak during an unresolved hedge never counted
                330_186, // funding was dated by a mark price that reached the log late
                330_671, // an unbooked fill had already lost what the check counted as a peak
                330_922, // under fill hedging, a new stop waited for a trade that never began
                340_051, // a remainder became closable, but its new stop got no order
                340_102, // a mark price overtook a fill of the same time as the funding
                343_158, // the drill waited for the backstop of a triggered stop during its kill
                343_540, // a target during the warm-up was expected to fill
                350_897, // a target that shrinks while it waits
                352_003, // a recovery while a hedge was in doubt raised the day's start
                356_247, // late funding of a short position that closed before a level raise went to the long shard
                360_014, // a sale that a new lease read again looked like an unlisted deposit
                360_037, // a level raise took a leg's old quote for the basis, so the day started too high
                360_129, // a gain after the legs agreed again raised the day's start
                362_459, // a backstop's fill overtook an entry's, and the difference in cost was booked as rounding
                363_179, // a hedge that waited for a backstop's cancellation hid a peak
                364_233, // after a restore, a close waited for the pause between two reads of the transfers
                365_347, // a level raise changed the legs' prices, and the check took that off the day's start
                700_290 // a later withdrawal hid one from a gateway's outage
            })
    void shouldPassAWorldThatOnceFailed(long seed) {
        assertThat(Campaign.run(new Trace(seed, Knobs.of(seed, true, null, null)), null)
                        .violations())
                .isEmpty();
    }

    @Test
    void shouldTradeEveryExtremeCoinInSomeWorld() {
        assertThat(LongStream.range(0, 1_000)
                        .mapToObj(
                                seed -> Knobs.of(seed, true, null, null).world().markets())
                        .flatMap(markets -> markets.all().stream())
                        .map(TradedMarket::coin))
                .contains("PEPE", "SHIB", "DOGE", "YFI", "1000SATS", "1000000MOG", "4", "币安人生");
    }

    @Test
    void shouldReplayAStoredTrace() throws IOException {
        final Trace trace = new Trace(1, Knobs.of(1, true, null, null));

        assertThat(trace.knobs().world().markets().exchanges()).hasSizeGreaterThan(1);
        assertThat(Campaign.run(Trace.parse(trace.json()), null)).isEqualTo(Campaign.run(trace, null));
    }
}
