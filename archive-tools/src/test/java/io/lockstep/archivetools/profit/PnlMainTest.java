package io.lockstep.archivetools.profit;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.recorded.RecordedLog;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class PnlMainTest {
    @TempDir
    private static Path recorded;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeAll
    static void record() throws IOException {
        RecordedLog.record(recorded);
    }

    private int run(String... arguments) {
        final CommandLine pnl = PnlMain.commandLine();
        pnl.setOut(new PrintWriter(out));
        pnl.setErr(new PrintWriter(err));
        return pnl.execute(arguments);
    }

    @Test
    void shouldTellWhoEarnedWhat() {
        assertThat(run("--data-dir", recorded.toString())).isZero();
        assertThat(out.toString().lines().skip(1).limit(6))
                .containsExactly(
                        "",
                        "strategy     net PnL       realised  unrealised         fees  funding",
                        "by hand   0.00001899 USDT         0    0.000019  -0.00000001        0",
                        "",
                        "shard              net PnL       realised  unrealised         fees  funding",
                        "SYMBOL3.spot#7  0.00001899 USDT         0    0.000019  -0.00000001        0");
    }

    @Test
    void shouldTellTheSameToScripts() {
        assertThat(run("--data-dir", recorded.toString(), "--json")).isZero();
        assertThat(out.toString())
                .contains("\"byAccount\":[{\"account\":\"7\",\"asset\":\"USDT\",\"profit\":0.00001899,\"closed\":0,"
                        + "\"open\":0.000019,\"fees\":0.00000001,\"funding\":0}]");
    }

    @Test
    void shouldTellOnlyTheDaysThatAreWanted() {
        assertThat(run("--data-dir", recorded.toString(), "--to", "2020-01-01")).isZero();
        assertThat(out.toString()).endsWith("Nothing was traded.\n");
    }

    @Test
    void shouldSayWhereItLooked() {
        assertThat(run("--data-dir", "nowhere")).isEqualTo(2);
        assertThat(err.toString()).startsWith("lockstep pnl: no member data in nowhere");
    }
}
