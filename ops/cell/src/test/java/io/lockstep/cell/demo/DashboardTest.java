package io.lockstep.cell.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.cell.Harness;
import io.lockstep.services.Chromium;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The whole dashboard in a real browser, with a real cell. With {@code -Drewrite=true} it makes the manual's pictures. */
@Tag("slow")
final class DashboardTest {
    private static final String NEWEST_FILL =
            "fetch('/v1/fills?limit=1').then((r) => r.json()).then((r) => r.data[0]?.at ?? '')";
    private static final String BY_HAND = "fetch('/v1/orders?limit=1000').then((r) => r.json()).then((r) =>"
            + " r.data.find((each) => each.strategy === 'by hand')?.id ?? '')";

    /** Notes how far each order is filled, by its number, as the browser is told. */
    private static final String WATCH_FILLS = "(() => { window.seen = {};"
            + " const stream = new WebSocket(`ws://${location.host}/v1/stream`);"
            + " stream.onopen = () => stream.send('{\"subscribe\": \"orders\"}');"
            + " stream.onmessage = ({ data }) => { const { channel, events } = JSON.parse(data);"
            + " if (channel === 'orders') events?.forEach((each) =>"
            + " (seen[each.data.id] ??= []).push(each.data.filled)); }; })()";

    /** What the page says of commands. */
    private static final String NOTES = "import('/live.js').then(({ cell }) => cell.notes)";

    /** Buys at the best price more than is offered there: a part trades at once, and the rest when the market comes back to it. */
    private static final String BUY_AT_BEST_ASK = "(async () => {"
            + " const field = document.querySelector('input[name=price]');"
            + " field.value = (await (await fetch('/v1/books/0')).json()).data.asks[0][0];"
            + " field.dispatchEvent(new Event('input', { bubbles: true }));"
            + " await new Promise(queueMicrotask);" // Preact renders in a microtask
            + " document.querySelector('button.send').click(); })()";

    private static final String QUANTITY = "0.35";

    /** The market may move until an order comes there, and take the whole at once: then another one is sent. */
    private static final int ORDERS = 8;

    private static final Pattern QUOTE =
            Pattern.compile("\"name\":\"([^\"]+)\"[^}]*\"bid\":\"([0-9.]+)\"[^}]*\"ask\":\"([0-9.]+)\"");

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldShowAndSteerACell() throws IOException {
        final String program = Chromium.find();
        assumeTrue(program != null, "there is no chromium on the PATH");
        final long startNs = System.nanoTime();
        try (DemoRun run = new DemoRun(Dashboard.demoOptions(directory), Harness.TWO_OPERATORS);
                Chromium browser = new Chromium(String.valueOf(program))) {
            final Dashboard you = new Dashboard(browser.open(run.status().dashboard()), run::poll);
            you.await("document.querySelector('section[aria-label=\"Latest fills\"] tbody tr')");
            System.out.printf("the first fill was seen after %.1f s%n", (System.nanoTime() - startNs) / 1e9);

            shouldSurviveKills(run, you);
            final Dashboard second = shouldLetASecondPersonIn(run, you, browser);
            final String order = shouldTrade(you, second);
            shouldTellWhy(you, order);
            shouldSetAParameter(you);
            shouldManageATrade(you);
            shouldHaltAndResume(you, second);
            shouldNameOneProfitEverywhere(you);
            you.go("report");
            you.awaitText("Reconciliation");
            you.click("Create statement");
            you.awaitText("Open the full statement");
            you.look("report");
            assertThat(you.obstacles()).isEmpty();
        }
    }

    private static void shouldSurviveKills(DemoRun run, Dashboard you) throws IOException {
        you.go("cluster");
        for (final String process : List.of("leader", "order gateway")) {
            you.click("Kill the " + process);
            final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            while (run.status().events().stream().noneMatch(event -> event.endsWith("the " + process + ", killed"))) {
                assertThat(System.nanoTime()).as("the %s is killed", process).isLessThan(untilNs);
                run.poll();
            }
            if (process.equals("leader")) {
                you.await(Dashboard.shows("Unreachable"), () -> {}); // nobody starts it again meanwhile
                you.look("cluster");
            }
            final String fill = you.ask(NEWEST_FILL);
            you.await(NEWEST_FILL + ".then((at) => at !== '" + fill + "')");
        }
    }

    /** @return the order's number */
    private static String shouldTrade(Dashboard you, Dashboard second) throws IOException {
        loosen(you, second, "MAX_ORDER_LOTS", "0.4");
        loosen(you, second, "MAX_ORDER_NOTIONAL_UNITS", "40000");
        loosen(you, second, "MAX_POSITION_LOTS", "4"); // for all orders, because no strategy sells them
        you.go("market");
        you.await("document.querySelector('input[name=quantity]')");
        you.click("Buy");
        you.page().write("quantity", "1,000.5");
        you.page().write("price", "50000");
        you.awaitText("no thousands separator");
        you.page().write("quantity", QUANTITY);
        // Within the collar, and too far away for the market maker's ask to reach it meanwhile.
        you.page()
                .write(
                        "price",
                        you.ask(
                                "fetch('/v1/books/0').then((r) => r.json()).then((r) => Math.round(r.data.bid * 0.995))"));
        you.awaitText("Would pass all");
        you.click("1s");
        you.look("market");
        you.ask(WATCH_FILLS);
        for (int i = 0; i < ORDERS; i++) {
            final String order = shouldBuy(you);
            if (you.ask("seen[" + order + "].some((each) => Number(each) > 0 && Number(each) < " + QUANTITY + ") && "
                            + isWhole(order))
                    .equals("true")) {
                you.awaitText("0.35000 / 0.35000");
                you.page().write("filter", "");
                you.look("orders");
                return order;
            }
        }
        throw new AssertionError("no order was shown as filled in part");
    }

    /** One asks for it, and the other consents. */
    private static void loosen(Dashboard you, Dashboard second, String limit, String value) {
        final String change = you.ask("fetch('/v1/limits', { method: 'PUT', body: JSON.stringify({ shard: '0', limit: '"
                + limit + "', value: '" + value + "' }) }).then((r) => r.json()).then((r) => r.change)");
        assertThat(second.ask("fetch('/v1/changes/" + change
                        + "', { method: 'PUT', body: '{\"decision\": \"approve\"}' }).then((r) => r.status)"))
                .isEqualTo("200");
    }

    private static String isWhole(String order) {
        return "Boolean(seen[" + order + "]?.includes('0.35000'))";
    }

    /** Sends an order, and cancels it where the market goes away from its price. */
    private static String shouldBuy(Dashboard you) throws IOException {
        you.go("market");
        you.await("document.querySelector('input[name=quantity]')");
        final String before = you.ask(BY_HAND);
        you.click("Buy");
        while (you.ask(BY_HAND).equals(before)) { // one of our own orders may lie at that price by now
            you.page().write("quantity", QUANTITY);
            you.ask(NOTES + ".then((notes) => notes.splice(0))");
            you.ask(BUY_AT_BEST_ASK);
            you.await(NOTES + ".then((notes) => notes.length > 0)");
        }
        final String order = you.ask(BY_HAND);
        you.go("orders");
        you.await("document.querySelector('input[name=filter]')");
        you.page().write("filter", "by hand");
        you.await(isWhole(order) + " || Date.now() > " + (System.currentTimeMillis() + 5_000));
        if (!you.ask(isWhole(order)).equals("true")) {
            you.click("Cancel all");
            you.confirm("Cancel all open orders?");
        }
        return order;
    }

    private static void shouldTellWhy(Dashboard you, String order) throws IOException {
        you.go("why/" + order);
        you.awaitText("A manual order");
        you.go("why/"
                + you.ask("fetch('/v1/fills').then((r) => r.json()).then((r) =>"
                        + " r.data.find((each) => each.data.strategy !== 'by hand').data.order)"));
        you.awaitText("Strategy decision");
        you.look("why");
    }

    private static void shouldManageATrade(Dashboard you) throws IOException {
        you.go("overview");
        you.awaitText("Account value in USDT");
        you.awaitText("Money at risk");
        you.look("overview");
        final TraderTasks tasks = new TraderTasks(you, 1280, 800);
        tasks.stopStrategies();
        tasks.shouldManageATrade();
    }

    private static void shouldSetAParameter(Dashboard you) throws IOException {
        you.go("strategies");
        final String spread = "document.querySelector('button[aria-label^=\"halfSpreadPpm: ";
        you.await(spread + "0.002 %\"]')");
        you.ask(spread + "0.002 %\"]').click()");
        you.await("document.querySelector('input[name=value]')");
        you.page().write("value", "0.0025");
        // People take their time and look at other things, and the page is drawn anew meanwhile.
        you.ask("document.querySelector('button.halt').focus()");
        you.ask("new MutationObserver(() => window.isRedrawn = true)"
                + ".observe(document.body, { subtree: true, childList: true, characterData: true }) ?? ''");
        you.await("window.isRedrawn && document.querySelector('input[name=value]').value === '0.0025'"
                + " && document.activeElement.className === 'halt'");
        you.click("Set");
        you.await(spread + "0.0025 %\"]')");
        you.await("document.activeElement.className === 'value'");
        you.look("strategies");
    }

    private static Dashboard shouldLetASecondPersonIn(DemoRun run, Dashboard you, Chromium browser) throws IOException {
        final String link = you.ask(
                "fetch('/v1/demo/second-person', { method: 'POST' }).then((r) => r.json()).then((r) => r.link)");
        final Dashboard second = new Dashboard(browser.open(link), run::poll);
        second.awaitText("PnL today");
        return second;
    }

    private static void shouldHaltAndResume(Dashboard you, Dashboard second) throws IOException {

        halt(you);
        you.click("Request resumption");
        you.awaitText("Resumption is pending approval");
        you.go("risk");
        you.awaitText("requested by operator");
        you.look("risk");
        shouldListAlertsInTheInbox(you);
        second.go("risk");
        second.click("Approve");
        you.await("!" + Dashboard.shows("All trading is halted."));
    }

    private static void shouldListAlertsInTheInbox(Dashboard you) throws IOException {
        final String active = "document.querySelector('section[aria-label=\"Active alerts\"]')?.innerText";
        you.await("document.querySelector('.bell.critical b')");
        you.ask("document.querySelector('.bell').click()");
        you.await(active + "?.includes('needs approval: resume trading on the whole cell')");
        you.awaitText("Trading halted on the whole cell: operator command");
        you.awaitText("was elected leader");
        you.look("inbox");
        you.go("profile");
        you.awaitText("Principal in the log");
        you.fill("minSeverity", "critical");
        you.click("Save preferences");
        you.awaitText("Notification preferences saved");
        you.go("inbox");
        you.await(active + "?.includes('needs approval') === false");
        final String halt =
                "[...document.querySelectorAll('.inbox .unread')].some((each) => each.innerText.includes('Trading halted'))";
        you.await(halt);
        you.click("Mark all as read");
        you.await("!" + halt);
    }

    private static void halt(Dashboard you) throws IOException {
        you.click("Kill switch");
        you.awaitText("Kill all trading?");
        you.click("Kill and suspend stops");
        you.awaitText("All trading is halted.");
    }

    /** After all that was killed: on the screen, in the API, in the ledger and in the venue's own books. */
    private void shouldNameOneProfitEverywhere(Dashboard you) throws IOException {
        you.go("ledger");
        you.awaitText("Advanced: the trial balance");
        you.look("ledger");
        you.ask("document.querySelector('details.advanced').open = true");
        you.awaitText("Balanced");
        halt(you);
        you.go("overview");
        you.await("import('/live.js').then(({ cell }) => cell.figures.summary.data.openOrders === 0)");
        you.await("document.querySelector('header .link').title && " + figure("Open orders") + ".startsWith('0')");
        final String[] shown = you.ask("document.querySelector('header .link').title.split(' ')[2] + ' '"
                        + " + [...document.querySelectorAll('.figure')].find((each) =>"
                        + " each.textContent.startsWith('Total PnL')).querySelector('.num').title")
                .split(" ");
        final BigDecimal profit = new BigDecimal(shown[1]);
        assertThat(profit).isNotEqualByComparingTo(BigDecimal.ZERO);

        final String longAgo = you.ask(at("positions", "1999-12-31T23:59:59Z"));
        assertThat(longAgo).contains("before the start of the stored log");
        final String before = you.ask(at("positions", "' + new Date(Date.now() - 5000).toISOString() + '"));
        assertThat(before).contains("\"position\":\"", "\"time\":\"").doesNotContain(shown[0]);
        final String positions = you.ask(at("positions", shown[0]));
        assertThat(sum(positions, "\"profit\"")).as(positions).isEqualByComparingTo(profit);
        final String statement = "fetch('/v1/statement%s?to=" + shown[0] + "').then((r) => %s)";
        assertThat(new BigDecimal(you.ask(statement.formatted("", "r.json()).then((r) => r.profit.toFixed(8)"))))
                .isEqualByComparingTo(profit);
        assertThat(you.ask(statement.formatted(".csv", "r.text()")))
                .contains("profit," + profit.stripTrailingZeros().toPlainString());
        assertThat(you.ask(statement.formatted(".html", "r.text()"))).contains("PnL by strategy", "by hand");
        final String ledger = you.ask(at("ledger", shown[0]));
        final BigDecimal settled = sum(ledger, "\"kind\":\"(?:REALISED|FEES|FUNDING)\"[^}]*\"balance\"");
        assertThat(sum(positions, "\"open\"").subtract(settled)).as(ledger).isEqualByComparingTo(profit);

        final Map<String, BigDecimal> prices = new HashMap<>();
        final Matcher quote = QUOTE.matcher(you.ask(at("quotes", shown[0])));
        while (quote.find()) {
            prices.put(
                    quote.group(1),
                    new BigDecimal(quote.group(2))
                            .add(new BigDecimal(quote.group(3)))
                            .divide(BigDecimal.valueOf(2)));
        }
        assertThat(VenueBooks.read(directory.resolve("venue").resolve("venue-ledger.jsonl"))
                        .profit(prices))
                .as("the venue's books at %s", prices)
                .isEqualByComparingTo(profit);
    }

    private static String figure(String label) {
        return "[...document.querySelectorAll('.figure')].find((each) => each.textContent.startsWith('" + label
                + "')).querySelector('dd').textContent";
    }

    private static String at(String list, String position) {
        return "fetch('/v1/" + list + "?asOf=" + position + "').then((r) => r.text())";
    }

    /** Of all amounts behind such a beginning. */
    private static BigDecimal sum(String json, String begin) {
        return Pattern.compile(begin + ":\"(-?[0-9.]+)\"")
                .matcher(json)
                .results()
                .map(match -> new BigDecimal(match.group(1)))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
