package io.lockstep.cell.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.services.Chromium;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The dashboard in somebody's browser, while a cell runs. */
final class Dashboard {
    /** What is to be done while somebody waits. */
    interface Meanwhile {
        void poll() throws IOException;
    }

    private static final Path ROOT = Path.of(System.getProperty("lockstep.root", "../.."));
    private static final Path AXE = ROOT.resolve("gateway-egress/edge/target/web/node_modules/axe-core/axe.min.js");
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int WIDTH = 1280;
    private static final int HEIGHT = 800;

    /** What is serious or worse, as rule and place. */
    private static final String SERIOUS = "axe.run({ resultTypes: ['violations'] }).then((found) => found.violations"
            + ".filter((each) => ['serious', 'critical'].includes(each.impact))"
            + ".flatMap((each) => each.nodes.map((node) => each.id + ' ' + node.target)).join('; '))";

    private final Chromium.Page page;
    private final Meanwhile meanwhile;
    private final List<String> obstacles = new ArrayList<>();

    Dashboard(Chromium.Page page, Meanwhile meanwhile) {
        this.page = page;
        this.meanwhile = meanwhile;
        page.setDark(true);
        page.setSize(WIDTH, HEIGHT);
    }

    /** What was serious wherever somebody looked. */
    List<String> obstacles() {
        return obstacles;
    }

    Chromium.Page page() {
        return page;
    }

    /** The value of an expression as text; a promise is waited for. */
    String ask(String expression) {
        return page.ask(expression);
    }

    /** Waits until an expression is true. */
    void await(String condition) throws IOException {
        await(condition, meanwhile);
    }

    /** The same with something else to be done, or nothing. */
    void await(String condition, Meanwhile instead) throws IOException {
        final long untilNs = System.nanoTime() + PATIENCE_NS;
        while (!ask("Boolean(await (" + condition + "))").equals("true")) {
            assertThat(System.nanoTime())
                    .withFailMessage(() -> "timeout for " + condition + "; the page shows: " + text())
                    .isLessThan(untilNs);
            instead.poll();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    private String text() {
        return ask("document.body.innerText");
    }

    static String shows(String text) {
        return "document.body.innerText.includes('" + text + "')";
    }

    void awaitText(String text) throws IOException {
        await(shows(text));
    }

    void go(String to) {
        ask("location.hash = '" + to + "'");
    }

    /** Clicks on what has this text, as soon as it is there. */
    void click(String label) throws IOException {
        final long untilNs = System.nanoTime() + PATIENCE_NS;
        while (!page.click(label)) {
            assertThat(System.nanoTime())
                    .withFailMessage(() -> "no button \"" + label + "\"; the page shows: " + text())
                    .isLessThan(untilNs);
            meanwhile.poll();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    /** Waits for a confirmation dialog with this title, and confirms it. */
    void confirm(String title) throws IOException {
        awaitText(title);
        ask("document.querySelector('dialog .danger').click()");
        await("!document.querySelector('dialog')");
    }

    /** Fills in a field or chooses an option, as soon as the field exists. */
    void fill(String name, String value) throws IOException {
        await("document.querySelector('[name=" + name + "]')");
        page.write(name, value);
    }

    /** Looks for what keeps people from using the page as it is now; with {@code -Drewrite=true} it is in the manual. */
    void look(String name) throws IOException {
        if (Boolean.getBoolean("rewrite")) {
            // A chart's grid is grey, so a coloured pixel shows that its data is drawn.
            await("""
                    [...document.querySelectorAll('.candles')].map((box) => box.querySelector('canvas')).every((canvas) =>
                      canvas?.width && canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data
                        .some((red, i, pixels) => i % 4 === 0 && Math.abs(red - pixels[i + 1]) > 50))""");
            ask("document.querySelector('.notes').style.opacity = 0");
            page.screenshot(ROOT.resolve("ops/docs/images/dashboard-" + name + ".webp"));
            ask("document.querySelector('.notes').style.opacity = 1");
        }
        if (!Files.exists(AXE)) {
            assertThat(System.getenv("CI")).as("check-web fetches axe-core").isNull();
            return;
        }
        if (ask("typeof axe").equals("undefined")) {
            page.load(Files.readString(AXE));
        }
        for (final boolean isDark : new boolean[] {false, true}) {
            page.setDark(isDark);
            final String serious = ask(SERIOUS);
            if (!serious.isEmpty()) {
                obstacles.add(name + ", " + (isDark ? "dark: " : "light: ") + serious);
            }
        }
    }

    /** A demo on a synthetic market. */
    static DemoOptions demoOptions(Path directory) {
        return new DemoOptions(
                "synthetic",
                null,
                null,
                "1",
                1,
                null,
                List.of(),
                List.of(),
                true,
                directory,
                1,
                null,
                DemoCellOptions.Choice.DEFAULT,
                null);
    }
}
