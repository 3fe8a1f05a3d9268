package io.lockstep.chaostests.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.Harness;
import io.lockstep.cell.ThisMachine;
import io.lockstep.services.Await;
import io.lockstep.services.Chromium;
import io.lockstep.services.PrometheusServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The README's two dry runs: their commands and pages speak in pairs, exchanges and trades, and their monitoring is quiet. */
@Tag("slow")
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class NewcomerTest {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int VENUE_STATUS_PORT = 102;
    private static final List<String> EVERYDAY_COMMANDS = List.of(
            "status", "apply --dry-run", "pnl", "report", "archive why last fill", "halt", "status", "resume --yes");

    private final Installation installation = Installation.current();
    private final List<String> defects = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private int basePort;

    @BeforeAll
    static void requireBrowser() {
        assumeTrue(Chromium.find() != null, "there is no chromium on the PATH");
    }

    @Test
    void shouldPresentTheBotOfTheReadme() throws Exception {
        final String readme = Files.readString(installation.home().resolve("README.md"));
        final int start = readme.indexOf("from lockstep import");
        Files.writeString(folder.resolve("cross.py"), readme.substring(start, readme.indexOf("```", start)));
        final ChildProcess up = start("init --bot cross.py --synthetic");
        try (Chromium browser = new Chromium(String.valueOf(Chromium.find()))) {
            final PageTour tour = new PageTour(browser, Path.of(up.log()), "operator", "bot", () -> {});
            tour.expect("overview", "cross can trade", "Open trades[^]*BTC.USDT at Binance[^]*% away");
            tour.visitAll();
            shouldAskBeforeTheStopIsRemoved(tour);
            shouldFireNoAlert();
            edit("trading.limits.max-order-notional = 3000");
            assertThat(run("apply --dry-run")).contains("BTC/USDT at Binance", "max-order-notional");
            runEverydayCommands();
            edit("trading.synthetic = false");
            assertThat(run("apply --dry-run")).contains("from generated ones to the exchange's");
            defects.addAll(tour.defects());
            defects.addAll(tour.engineTerms());
        } finally {
            up.stop();
        }
        assertThatThrownBy(() -> run("up")).hasMessageContainingAll("open trades", "BTC/USDT at Binance");
        assertThat(defects).isEmpty();
    }

    private static void shouldAskBeforeTheStopIsRemoved(PageTour tour) throws Exception {
        tour.expect("trades", "Move stop");
        tour.page().click("Move stop");
        tour.await("document.querySelector('dialog input')");
        tour.page().write("answer", "5700");
        tour.expect("trades", "9\\d\\.\\d+% below the price. If stopped: .\\d");
        tour.look("stop-preview");
        tour.page().click("Back");
        tour.expect("orders", "1 open order, and 1 backstop");
        tour.page()
                .ask(
                        "[...document.querySelectorAll('.orders button')].find((each) => each.textContent === 'Cancel').click()");
        tour.expect("orders", "This leaves [\\d.]+ BTC on BTC.USDT at Binance without a stop");
        tour.look("stop-removal");
        tour.page().click("Back");
        tour.expect("trades", "% away");
    }

    @Test
    void shouldPresentTheFundingArbitrageAsOneTrade() throws Exception {
        final ChildProcess up = start(
                "init --strategy perp-perp --exchange binance,okx --pairs BTC/USDT:USDT --synthetic",
                "--hosts=127.0.0.1,127.0.0.2,127.0.0.3");
        try (Chromium browser = new Chromium(String.valueOf(Chromium.find()))) {
            final PageTour tour = new PageTour(browser, Path.of(up.log()), "operator", "pair", () -> {});
            tour.expect("trades", "BTC hedged position[^]*Hedged", "Open trades\\s+1\\s+0 unprotected");
            shouldFireNoAlert();
            tour.visitAll();
            tour.expect("trades");
            tour.page().click("BTC hedged position");
            tour.expect("trades", "funding earned");
            tour.look("legs");
            runEverydayCommands();
            assertThat(run("halt")).contains("hedged position", "balanced").doesNotContain("no stop", "COMMAND");
            run("resume --yes");
            tour.page().click("Close");
            tour.expect("trades", "This closes both legs");
            tour.look("close");
            tour.page().click("Back");
            tour.page().click("BTC hedged position");

            post("/admin/event?maintenance=on&exchange=okx");
            run("close binance:BTCUSDT.perp --force");
            tour.expect("overview", "UNHEDGED", "Unhedged\\s+(long|short)", "unprotected");
            tour.look("one-sided");
            assertThatThrownBy(() -> run("status")).hasMessageContaining("BTC on BTC/USDT perpetual at OKX");
            defects.addAll(tour.defects());
            defects.addAll(tour.engineTerms());
        } finally {
            up.stop();
        }
        assertThat(defects).isEmpty();
    }

    private ChildProcess start(String init, String... options) throws IOException {
        basePort = ThisMachine.withFreePorts(folder).basePort();
        run(init + " --base-port=" + basePort + " " + String.join(" ", options));
        edit(Harness.LOCAL.text());
        final ChildProcess up = new ChildProcess("up", folder, installation.command(folder, List.of("up")));
        up.start();
        return up;
    }

    /** A pending alert counts too, so the test need not wait for any rule's delay. Other tests fill the disk meanwhile. */
    private void shouldFireNoAlert() throws Exception {
        try (PrometheusServer prometheus = new PrometheusServer()) {
            prometheus.start(Files.readString(folder.resolve("data/paper/prometheus.yml")));
            Await.until(
                    "five scrapes of every process",
                    INTERVAL,
                    () -> prometheus.query("min(sum_over_time(up[5m])) >= 5").contains("value"));
            assertThat(prometheus.query("ALERTS{alertname!~'LockstepHeartbeat|LockstepDiskFullInAWeek'}"))
                    .contains("\"result\":[]");
        }
    }

    private void runEverydayCommands() throws IOException {
        for (final String command : EVERYDAY_COMMANDS) {
            run(command);
        }
    }

    private String run(String command) throws IOException {
        final String output = installation.run(folder, command.split(" "));
        output.lines().filter(PageTour.ENGINE_TERM.asPredicate()).forEach(line -> defects.add(command + ": " + line));
        return output;
    }

    private void edit(String setting) throws IOException {
        Files.writeString(folder.resolve("lockstep.conf"), setting + "\n", StandardOpenOption.APPEND);
    }

    private void post(String path) throws IOException {
        final URI address = URI.create("http://127.0.0.1:" + (basePort + VENUE_STATUS_PORT) + path);
        final HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
        connection.setRequestMethod("POST");
        connection.setReadTimeout(10_000);
        assertThat(connection.getResponseCode()).isEqualTo(HttpURLConnection.HTTP_OK);
    }
}
