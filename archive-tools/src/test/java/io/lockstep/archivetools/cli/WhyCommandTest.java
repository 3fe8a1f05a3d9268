package io.lockstep.archivetools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.recorded.LogCopy;
import io.lockstep.archivetools.recorded.RecordedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log of one member without a gateway's journal; whole cells are asked in the tests of compatibility. */
@Tag("slow")
final class WhyCommandTest {
    @TempDir
    private static Path recorded;

    @BeforeAll
    static void record() throws IOException {
        RecordedLog.record(recorded);
    }

    private static Cli why(Object... options) {
        final Object[] arguments = new Object[options.length + 3];
        arguments[0] = "why";
        arguments[1] = "--data-dir";
        arguments[2] = recorded;
        System.arraycopy(options, 0, arguments, 3, options.length);
        return Cli.run(arguments);
    }

    @Test
    void shouldTellAnOrderFromItsCauseToTheLedger() {
        final Cli why = why(1);
        assertThat(why.exitCode()).isZero();
        assertThat(why.lines().getFirst())
                .isEqualTo(
                        "order 1: BUY 0.00010@499.90 BASE/USDT at Binance (account 7) LIMIT GTC, FILLED, filled 0.00010");
        assertThat(why.out())
                .contains("  proposed by operator\n")
                .contains("submit BASE/USDT at Binance (account 7)")
                .contains(
                        "BASE/USDT at Binance  before 0.00100@500.00 0.00200@500.10  after 0.00100@500.00 0.00200@500.10")
                .containsPattern("risk checks at .*: all [0-9]+ passed")
                .contains("filled 0.00010@499.90 MAKER, fee 0.00000001 USDT, trade 601\n  posted FILL 601: WALLET")
                .contains("  position BASE/USDT at Binance (account 7) 0.00010 cost ");
    }

    @Test
    void shouldShowEveryCheckWithWhatWasLeft() {
        assertThat(why(1, "--long").out())
                .contains("passed  MAX_QUANTITY: 0.0001 BASE, allowed 0.01 BASE, headroom 0.0099 BASE.")
                .contains("passed  GATEWAY: yes, allowed yes. Rule: a gateway holds the account's lease");
    }

    /** The gateway of this log kept no journal. */
    @Test
    void shouldShowWhatIsMissing() {
        assertThat(why(1).lines().getLast())
                .isEqualTo("MISSING: EA-1: the request to the venue is in no wire journal: no gateway directory was"
                        + " found next to the members' directories; pass one with --gateway");
    }

    @Test
    void shouldListTheLastOrdersWhereNoneIsNamed() {
        assertThat(why().lines())
                .anyMatch(line -> line.startsWith("order 1: BUY ") && line.endsWith(", by operator"))
                .anyMatch(line -> line.startsWith("order 2: BUY "));
    }

    @Test
    void shouldTellScriptsTheSame() {
        assertThat(why(1, "--json").out())
                .startsWith("{\"orderId\":1,\"title\":\"order 1: BUY")
                .contains("\"fills\":[{\"tradeId\":601,\"attempt\":1,");
    }

    @Test
    void shouldSayThatThereIsNoSuchOrder() {
        final Cli why = why(42);
        assertThat(why.exitCode()).isEqualTo(2);
        assertThat(why.err()).startsWith("lockstep archive why: there is no order 42 up to position ");
    }

    @Test
    void shouldFindAnOrderByItsTrade() {
        assertThat(why("fill", 601).out()).isEqualTo(why(1).out());
        assertThat(why("trade", "symbol3.spot#7", 601).out()).isEqualTo(why(1).out());
        assertThat(why("fill", 602).err()).isEqualTo("lockstep archive why: there is no trade 602\n");
        assertThat(why("fill", "SYMBOL4.spot#7", 601).err()).contains("only on [SYMBOL3.spot#7]");
    }

    @Test
    void shouldTellWhyAPositionIsWhatItIs() {
        assertThat(why("position", "SYMBOL3.spot#7").lines())
                .hasSize(3)
                .first()
                .asString()
                .startsWith("position BASE/USDT at Binance (account 7) 0.00010 cost ");
        assertThat(why("SYMBOL4.spot#7").out())
                .isEqualTo("BASE/USDT at Binance (account 7) has never had a position\n");
        assertThat(why("position", "nobody").err()).contains("the log has [SYMBOL3.spot#7, SYMBOL4.spot#7]");
    }

    @Test
    void shouldTellWhatCameOfAnEntry() {
        final String placed = Cli.run("log", "--data-dir", recorded, "--type", "PlaceOrder")
                .lines()
                .getFirst();
        final String position = placed.substring(0, 12).strip();
        assertThat(why("at", position).out())
                .contains("position " + position)
                .contains("  > order 1/EA-1 PENDING")
                .endsWith("  details: lockstep archive why 1\n");
    }

    @Test
    void shouldWriteAPageThatNeedsNothingElse(@TempDir Path directory) throws IOException {
        final Path page = directory.resolve("why.html");
        assertThat(why(1, "--html", page).exitCode()).isZero();
        assertThat(Files.readString(page))
                .startsWith("<!doctype html>")
                .endsWith("</html>\n")
                .contains("<svg ")
                .doesNotContain("<script")
                .doesNotContain("http");
    }

    /** What is there when it is asked, and not what comes later or is there in parts. */
    @Test
    void shouldAnswerBesideAMemberThatIsWriting(@TempDir Path running) throws IOException {
        LogCopy.of(recorded, running, RecordedLog.MEMBER);
        Files.copy(recorded.resolve("principals"), running.resolve("principals"));
        final List<Cli> answers = RecordedLog.whileWriting(
                running,
                () -> IntStream.range(0, 10)
                        .mapToObj(i -> Cli.run(i % 2 == 0 ? "state" : "why", "--data-dir", running))
                        .toList());
        assertThat(answers).allSatisfy(answer -> {
            assertThat(answer.err()).isEmpty();
            assertThat(answer.exitCode()).isZero();
            assertThat(answer.out()).contains("SYMBOL3.spot#7");
        });
    }

    @Test
    void shouldShowContractsInCoins(@TempDir Path log) throws IOException {
        RecordedLog.recordContracts(log);
        final String size = "0.001 BASE (0.0001 contracts)";

        assertThat(Cli.run("why", "--data-dir", log, 1, "--long").out())
                .contains(
                        "order 1: BUY " + size + "@499.90",
                        "FILLED, filled " + size,
                        "its log entries count contracts of 10 BASE",
                        "before 0.01 BASE (0.001 contracts)@500.00",
                        "allowed 0.01 contracts of 10 BASE (0.1 BASE)",
                        "filled " + size + "@499.90 MAKER");
        assertThat(Cli.run("why", "--data-dir", log, "position", "SYMBOL3.usdm#7")
                        .out())
                .contains(", size " + size);
        assertThat(Cli.run("why", "--data-dir", log, 1, "--json").out())
                .contains("\"quantityUnit\":\"contracts of 10 BASE\"", "\"quantity\":\"0.00010\"");
        assertThat(why(1, "--json").out()).doesNotContain("quantityUnit");
    }
}
