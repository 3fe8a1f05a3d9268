package io.lockstep.chaostests.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.services.Await;
import io.lockstep.services.Chromium;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Visits the dashboard's pages at desktop and phone width, and saves their screenshots in target/screenshots. */
final class PageTour {
    private static final Path ROOT = Installation.current().home();
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final int DESKTOP = 1280;
    private static final int PHONE = 390;
    private static final int HEIGHT = 844;

    /** Script errors, sideways scrolling, hidden columns, failed requests, and values that only a program would want. */
    private static final String DEFECTS = """
                [...window.errors.splice(0),
                  document.documentElement.scrollWidth > innerWidth && 'scrolls sideways',
                  innerWidth >= 1280 && [...document.querySelectorAll('.scroll')].some((each) => each.scrollWidth > each.clientWidth + 1) && 'a table hides a column',
                  ...performance.getEntriesByType('resource').filter((each) => each.responseStatus === 404).map((each) => `404 for ${each.name}`),
                  performance.clearResourceTimings(),
                  document.querySelector('.empty b')?.parentNode.innerText,
                  ...document.body.innerText.replaceAll('\\u202f', '').match(/.*(\\d ?pp[mb]\\b|\\d{10}\\.\\d|\\bNaN|undefined|\\[object|java\\.lang).*/g) ?? [],
                ].filter(Boolean).join('; ')""";

    /** What only the engine should use: the numbers of shards, accounts and instruments, constants, and amounts with eight decimals. A dry run's quantities of BTC, and the quoted messages of an exchange, stay exact. */
    static final Pattern ENGINE_TERM = Pattern.compile(
            "\\b(?i:shard|account|instrument) \\d|\\.[a-z]+#\\d|USDT\\.[a-z]|\\b[A-Z_]+_(UNITS|LOTS|PPM|NS|WINDOW)\\b"
                    + "|(?<![\"\\d])(?!0\\.00)\\d+\\.\\d{8}");

    private final Chromium.Page page;
    private final String cell;
    private final Poller poller;
    private final List<String> defects = new ArrayList<>();
    private final List<String> engineTerms = new ArrayList<>();

    /** Keeps the test's own connection to the cell alive. */
    interface Poller {
        void poll() throws IOException;
    }

    /** @param output has the edge's sign-in links */
    PageTour(Chromium browser, Path output, String user, String cell, Poller poller) throws Exception {
        this.cell = cell;
        this.poller = poller;
        final Matcher link = Pattern.compile("link for " + user + ": (\\S+)").matcher("");
        Await.until(
                "a sign-in link",
                INTERVAL,
                () -> link.reset(Files.readString(output)).find());
        page = browser.open(link.group(1));
        page.setDark(true);
        page.setSize(DESKTOP, HEIGHT);
        await("document.querySelector('.link.good')");
        page.load(
                "window.errors = []; onerror = (text) => errors.push(text); onunhandledrejection = ({ reason }) => errors.push(reason.stack)");
    }

    Chromium.Page page() {
        return page;
    }

    List<String> defects() {
        return defects;
    }

    /** The lines of the visited pages that have an {@link #ENGINE_TERM}. */
    List<String> engineTerms() {
        return engineTerms;
    }

    void await(String condition) throws Exception {
        try {
            Await.until(condition, INTERVAL, () -> {
                poller.poll();
                return page.ask("Boolean(await (" + condition + "))").equals("true");
            });
        } catch (TimeoutException e) {
            throw new AssertionError("the page shows: " + page.ask("[window.errors, document.body.innerText]"), e);
        }
    }

    /** Opens a page, and waits until its text has matched each regular expression. */
    void expect(String address, String... patterns) throws Exception {
        page.ask(
                "location.hash === '#%1$s' || new Promise((shown) => { addEventListener('hashchange', shown); location.hash = '%1$s'; })"
                        .formatted(address));
        for (final String pattern : patterns) {
            await("/" + pattern + "/.test(document.body.innerText)");
        }
    }

    /** The menu's pages, each strategy's, and those that other pages link to. */
    void visitAll() throws Exception {
        final String addresses = page.ask("""
                [...[...document.querySelectorAll('nav.pages a')].map((each) => each.hash.slice(1)), 'inbox', 'profile',
                  ...(await (await fetch('/v1/strategies')).json()).data.map((each) => `strategies/${each.name}`),
                  `why/${(await (await fetch('/v1/fills')).json()).data.at(-1).data.order}`].join('\\n')""");
        assertThat(addresses.lines()).hasSizeGreaterThan(17);
        for (final String address : addresses.lines().toList()) {
            expect(address);
            look(address.replaceFirst("/\\d+$", "").replace('/', '-'));
        }
    }

    void look(String name) throws Exception {
        final Path folder = Files.createDirectories(ROOT.resolve("chaos-tests/target/screenshots"));
        for (final int width : new int[] {PHONE, DESKTOP}) {
            page.setSize(width, HEIGHT);
            await("document.querySelector('main .panel') && !document.querySelector('.loading')");
            page.setSize(width, Integer.parseInt(page.ask("Math.min(3000, document.documentElement.scrollHeight)")));
            page.ask("new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
            page.screenshot(folder.resolve(cell + "-" + name + "-" + width + ".png"));
            page.ask(DEFECTS).lines().forEach(found -> defects.add(name + " at " + width + " px: " + found));
        }
        page.ask("document.body.innerText")
                .lines()
                .filter(ENGINE_TERM.asPredicate())
                .forEach(line -> engineTerms.add(name + ": " + line));
    }

    /** With {@code -Drewrite=true}, saves the top of the page for the manual. */
    void illustrate(String name, int height) throws Exception {
        if (Boolean.getBoolean("rewrite")) {
            page.setSize(DESKTOP, height);
            await("!document.querySelector('.loading')");
            page.screenshot(ROOT.resolve("ops/docs/images/dashboard-" + name + ".webp"));
        }
    }
}
