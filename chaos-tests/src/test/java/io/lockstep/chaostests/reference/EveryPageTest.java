package io.lockstep.chaostests.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.cell.Cell;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.Harness;
import io.lockstep.cell.ThisMachine;
import io.lockstep.cell.TradingCell;
import io.lockstep.services.Chromium;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Every page of the dashboard in a real browser, for a new user's cell and for the cell with every feature. */
@Tag("slow")
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class EveryPageTest {
    private static final String BOT = """
            from pathlib import Path

            from lockstep import Bot, Param


            class Swing(Bot):
                symbols = ["BTC/USDT", "ETH/USDT"]
                timeframe = "2s"
                weight = Param(0.1)
                use_stop = Param(True)

                def on_bar(self, bar):
                    if Path("CRASH_FILE").exists():
                        self.log(misspelled)
                    if not self.position(bar.symbol):
                        self.state["entries"] = self.state.get("entries", 0) + 1
                        self.log(f"buying {bar.symbol} at {bar.close:.2f}")
                        self.target_weight(bar.symbol, self.weight, tag="breakout" if bar.close > bar.open else "dip")
                        if self.use_stop:
                            self.stop_loss(bar.symbol, 0.97 * bar.close)
                    elif bar.symbol == self.symbols[0] and bar.time.second % 6 == 0:
                        self.close(bar.symbol)
            """;

    private final Installation installation = Installation.current();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @BeforeAll
    static void requireBrowser() {
        assumeTrue(Chromium.find() != null, "there is no chromium on the PATH");
    }

    @Test
    void shouldShowANewCellAndItsCrashingBot() throws Exception {
        final Path crash = directory.resolve("crash");
        final Path folder = Files.createDirectory(directory.resolve("project"));
        Files.writeString(folder.resolve("swing.py"), BOT.replace("CRASH_FILE", crash.toString()));
        installation.run(
                folder,
                "init",
                "--bot=swing.py",
                "--synthetic",
                "--param=weight=0.05",
                "--param=capital=800",
                "--base-port=" + ThisMachine.withFreePorts(directory).basePort());
        Files.writeString(folder.resolve("lockstep.conf"), Harness.LOCAL.text(), StandardOpenOption.APPEND);
        final ChildProcess up = new ChildProcess("up", directory, installation.command(folder, List.of("up")));
        up.start();
        try (Chromium browser = new Chromium(String.valueOf(Chromium.find()))) {
            final PageTour tour = new PageTour(browser, Path.of(up.log()), "operator", "new", () -> {});
            tour.expect("overview", "Account value\\s+\\d");
            tour.look("starting");
            tour.expect("overview", "Win rate\\s+\\d+%", "Open trades[^]*(dip|breakout)");
            tour.visitAll();
            tour.expect(
                    "strategies/swing",
                    "weight\\s+0.05",
                    "use_stop\\s+On",
                    "entries\\s+\\d",
                    "buying",
                    "Results by tag",
                    "Closed trades[^]*(dip|breakout)");
            tour.illustrate("strategy", 1_200);
            shouldEditLimitsAsTheyAreShown(tour);
            shouldKeepUnusedPagesBehindMore(tour);
            shouldShowABotFromATerminal(tour, folder);
            Files.createFile(crash);
            shouldNameThePythonError(tour);
            assertThat(tour.defects()).isEmpty();
        } finally {
            up.stop();
        }
    }

    private static void shouldEditLimitsAsTheyAreShown(PageTour tour) throws Exception {
        tour.expect(
                "risk",
                "max-position-notional",
                "price-collar-ppm\\s+2 %",
                "stale-after\\s+10 s",
                "resume-next-day\\s+On");
        tour.page().point("[aria-label^='price-collar']", 1);
        tour.await("document.querySelector('[name=value]')");
        tour.page().write("value", "1.5");
        tour.page().click("Set");
        tour.expect("risk", "price-collar-ppm\\s+1.5 %");
        tour.page().point("[aria-label^='resume-next-day']", 1);
        tour.expect("risk", "Turn off: resume-next-day");
        tour.page().click("Turn off");
        tour.expect("risk", "resume-next-day\\s+Off");
    }

    private static void shouldKeepUnusedPagesBehindMore(PageTour tour) throws Exception {
        tour.expect("keys", "Strategies");
        assertThat(tour.page().ask("document.querySelector('nav').innerText"))
                .doesNotContain("Bots", "Shadows", "Webhooks", "Cluster");
        tour.page().click("More");
        tour.expect("keys", "Cluster\\s+Shadows\\s+Webhooks");
        tour.await("!document.querySelector('.note')");
        tour.look("menu");
        tour.page().click("Less");
    }

    private void shouldShowABotFromATerminal(PageTour tour, Path folder) throws Exception {
        final ChildProcess bot = new ChildProcess(
                "second",
                directory,
                installation.command(
                        folder,
                        List.of(
                                "bot",
                                "run",
                                "swing.py",
                                "--name=second",
                                "--synthetic",
                                "--param=capital=200",
                                "--param=use_stop=false")));
        bot.start();
        try {
            tour.expect(
                    "strategies/second",
                    "weight\\s+0.1",
                    "use_stop\\s+Off",
                    "entries\\s+\\d",
                    "buying",
                    "Open trades[^]*(dip|breakout)");
            tour.look("strategies-second");
        } finally {
            bot.stop();
        }
    }

    private static void shouldNameThePythonError(PageTour tour) throws Exception {
        final String error = "swing.py:14: NameError: name 'misspelled' is not defined";
        tour.expect("strategies/swing", error, "Restarts\\s+[1-9]", "self.log.misspelled");
        tour.look("crash-strategy");
        tour.expect("bots", "runner-1", "exit code 1: .*" + error);
        tour.look("crash-bots");
        tour.expect("inbox", "It failed with .*" + error);
        tour.look("crash-inbox");
        tour.expect("bots", "every listed\\s+[2-9]");
        tour.expect("overview", "swing has failed \\d+ times");
        tour.look("crash-overview");
    }

    @Test
    void shouldShowTheReferenceCell() throws Exception {
        final ThisMachine here = ThisMachine.withFreePorts(Cell.logs(ReferenceCell.dataDir(directory)));
        final ReferenceCell reference =
                new ReferenceCell(directory, installation, here, List.of(Harness.RENTED_REFERENCE.text()));
        final ReferenceCell.Processes processes = (name, arguments) ->
                new ChildProcess(name, here.logs(), installation.command(reference.folder(), arguments));
        try (TradingCell trading = reference.start(processes, _ -> {});
                Chromium browser = new Chromium(String.valueOf(Chromium.find()))) {
            final Path output = here.logs().resolve("edge.log");
            final PageTour tour = new PageTour(browser, output, "operator", "reference", trading::poll);
            tour.expect("overview", "Account value\\s+\\d", "Win rate\\s+\\d+%", "hedged position");
            tour.visitAll();
            tour.expect("strategies/" + ReferenceCell.BOT, "active\\s+1", "runner-\\d . .*running as");
            tour.expect("strategies/" + ReferenceCell.HEDGED, "hedged position", "basis");
            final PageTour admin = new PageTour(browser, output, "admin", "reference", trading::poll);
            admin.expect("people", "Users");
            admin.look("people");
            assertThat(Stream.concat(tour.defects().stream(), admin.defects().stream()))
                    .isEmpty();
        }
    }
}
