package io.lockstep.cell.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.edge.people.Totp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** A trader's tasks in the dashboard at one screen size. Screenshots go to target/screenshots. */
final class TraderTasks {
    private static final Path SCREENSHOTS =
            Path.of(System.getProperty("lockstep.root", "../.."), "ops/cell/target/screenshots");
    private static final String MARKET = "BTC/USDT perpetual at Binance";
    private static final String MANUAL_ORDERS = api("orders?strategy=by%20hand&limit=1000");
    private static final String OPEN_ORDERS = "section[aria-label=\"Open orders\"]";
    private static final String POSITION = api("positions") + ".then((all) => Number(all[1].quantity))";

    /** Whether the page or one of its tables needs sideways scrolling. */
    private static final String OVERFLOWS =
            "[document.documentElement, ...document.querySelectorAll('.scroll')].some((each) => each.scrollWidth > each.clientWidth + 1)";

    private final Dashboard you;
    private final int width;

    TraderTasks(Dashboard you, int width, int height) throws IOException {
        this.you = you;
        this.width = width;
        you.page().setSize(width, height);
        Files.createDirectories(SCREENSHOTS);
    }

    private static String api(String path) {
        return "fetch('/v1/" + path + "').then((r) => r.json()).then((r) => r.data)";
    }

    /** On a phone, notifications cover the bottom of the page. */
    private void dismissNotifications() throws IOException {
        you.await("import('/live.js').then(({ cell, forget }) => cell.notes.forEach(({ id }) => forget(id)))"
                + ".then(() => !document.querySelector('.note, .loading'))");
    }

    private void look(String name) throws IOException {
        dismissNotifications();
        you.page().screenshot(SCREENSHOTS.resolve(name + "-" + width + ".png"));
        if (you.ask(OVERFLOWS).equals("true")) {
            you.obstacles().add(name + " scrolls sideways at " + width + " px");
        }
    }

    void shouldHoldRowsUnderThePointer() throws IOException {
        you.go("orders");
        you.await("document.querySelector('" + OPEN_ORDERS + " tbody tr')");
        you.page().point(OPEN_ORDERS + " .steady", 0);
        you.await("!document.querySelector('.unseen')");
        final String ids = "[...document.querySelectorAll('.orders .id')].map((each) => Number(each.textContent))";
        final String before = you.ask(ids);
        you.await("import('/live.js').then(({ cell }) => Math.max(...cell.orders.keys()) > Math.max(" + before
                + ") + 3)");
        assertThat(you.ask(ids)).isEqualTo(before);
        you.page().point("header .brand", 0);
        you.await("String(" + ids + ") !== '" + before + "'");
    }

    void shouldChartTheValuesOfAStrategy() throws IOException {
        you.go("trades");
        final String market =
                "[...document.querySelectorAll('.trades .name')].find((each) => each.textContent.includes('maker-'))?.firstChild";
        you.await(market);
        you.ask(market + "?.click()");
        you.await("document.querySelectorAll('.trade-chart tr').length > 2"); // a second pane
        look("values");
        you.click("Hide");
    }

    /** Leaves one strategy running, in another market, so that only the test changes the position of BTCUSDT.usdm. */
    void stopStrategies() throws IOException {
        for (final String name : List.of("maker-btc-usdm", "taker-btc-usdm", "maker-btc-spot", "maker-eth-spot")) {
            you.ask("fetch('/v1/strategies/" + name
                    + "/commands', { method: 'POST', body: '{\"action\": \"STOP\"}' })");
        }
        you.await(api("orders?shard=1&state=open") + ".then((open) => open.length === 0)");
        you.ask("fetch('/v1/closing-orders', { method: 'POST', body: JSON.stringify({ shard: '1' }) })");
        you.await(POSITION + ".then((quantity) => quantity === 0)");
        you.await(api("trades") + ".then((all) => all.open.every((each) => each.instrument !== 1))");
    }

    private void openTicket(String type) throws IOException {
        you.go("market");
        you.click(MARKET);
        you.await("document.querySelector('section[aria-label=\"" + MARKET + "\"] canvas')");
        you.fill("type", type);
    }

    private String priceTimes(String factor) {
        return you.ask(api("books/1") + ".then((book) => Math.round(book.bid * " + factor + "))");
    }

    void shouldSendOneOrderForADoubleClick() throws IOException {
        openTicket("LIMIT");
        you.fill("quantity", "0.003");
        you.fill("price", "0");
        you.awaitText("price must be positive");
        you.fill("type", "MARKET");
        you.awaitText("Would pass all");
        you.await(
                "/Order value\\s+[\\d\\s.]+USDT\\s+Est. fee.*\\s.*\\s+Balance\\s+[−\\d\\s.]+USDT/.test(document.querySelector('.estimate').innerText)");
        you.ask("document.querySelector('.range button').click()");
        look("ticket");
        final String firstScreen = width > 1000 ? "button.send" : ".position";
        you.await("document.querySelector('" + firstScreen
                + "').getBoundingClientRect().bottom + scrollY < innerHeight - 60");
        final int before = Integer.parseInt(you.ask(MANUAL_ORDERS + ".then((all) => all.length)"));
        you.page().point("button.send", 2);
        you.awaitText("placed: buy 0.003 BTC at market");
        you.await(MANUAL_ORDERS + ".then((all) => all[0].state === 'FILLED')");
        assertThat(you.ask(MANUAL_ORDERS + ".then((all) => all.length)")).isEqualTo(Integer.toString(before + 1));
    }

    void shouldCloseThePosition() throws IOException {
        you.go("overview");
        you.await("document.querySelector('.curve')");
        look("overview");
        you.go("market");
        final String close = "document.querySelector('button[aria-label=\"Close position " + MARKET + "\"]:enabled')";
        you.await(close);
        you.ask(close + ".click()");
        you.confirm("Close the position in " + MARKET);
        you.await(POSITION + ".then((quantity) => quantity === 0)");
    }

    private void send() throws IOException {
        you.await("document.querySelector('button.send:enabled')");
        dismissNotifications();
        you.page().point("button.send", 1);
    }

    void shouldReportAnOrderThatTheVenueDoesNotFill() throws IOException {
        openTicket("LIMIT");
        you.fill("timeInForce", "IOC");
        you.fill("quantity", "0.003");
        you.fill("price", priceTimes("0.996"));
        send();
        you.await("/Order \\d+: expired\\s+Buy 0.003 on BTC.USDT perpetual/"
                + ".test(document.querySelector('.note.bad')?.innerText)");
        you.fill("timeInForce", "GTC");
        dismissNotifications();
    }

    void shouldShowAndAmendAStop() throws IOException {
        openTicket("STOP_MARKET");
        you.fill("quantity", "0.002");
        you.fill("stop", priceTimes("1.2"));
        send();
        // The stop of the previous task's trade may still be listed.
        final String row = "[...document.querySelectorAll('" + OPEN_ORDERS + " tr')]"
                + ".find((each) => /Buy Stop market.*trigger/.test(each.textContent))";
        you.await(row);
        you.awaitText("Risk checks are previewed here"); // the cleared ticket moves everything below it
        dismissNotifications();
        // Not with the pointer: a strategy's fill can resize the position above, between aiming and clicking.
        you.ask(row + ".querySelector('.more').click()");
        final String trigger = "document.querySelector('button[aria-label^=\"Trigger price\"]')";
        you.await(trigger);
        you.ask(trigger + ".click()");
        you.fill("value", "99000");
        you.click("Set");
        you.awaitText("trigger 99\\u202f000");
        look("stop");
    }

    void shouldPlaceABracketAndCancelAll() throws IOException {
        you.fill("type", "LIMIT");
        you.fill("extra", "bracket");
        you.fill("quantity", "0.003");
        you.fill("price", priceTimes("0.98"));
        you.fill("bracketTakeProfit", priceTimes("1.02"));
        you.fill("bracketStop", priceTimes("0.96"));
        send();
        you.awaitText(", stop-loss ");
        final String open = api("orders?shard=1&state=open") + ".then((all) => all.length)";
        you.await(open + ".then((count) => count === 4)");
        you.go("orders");
        you.await("document.querySelector('" + OPEN_ORDERS + " tbody tr')");
        look("orders");
        you.click("Cancel all");
        you.awaitText("Cancel all open orders?");
        assertThat(you.ask(open)).isEqualTo("4");
        you.confirm("Cancel all open orders?");
        you.await(open + ".then((count) => count === 0)");
    }

    void shouldManageATrade() throws IOException {
        final String row =
                "[...document.querySelectorAll('[aria-label=\"Open trades\"] tr')].find((each) => each.textContent.startsWith('"
                        + MARKET + "'))";
        final String trade = api("trades") + ".then((all) => all.open.find((each) => each.instrument === 1))";
        openBracket();
        you.go("trades");
        you.await(row + "?.textContent.includes('Long 0.010') && " + row + ".textContent.includes('% away')");
        look("trades");
        you.ask(row + ".querySelector('.buttons button').click()");
        final String stop = priceTimes("0.99");
        you.fill("answer", stop);
        look("move-stop");
        you.confirm("Stop for " + MARKET);
        you.await(trade + ".then((open) => Number(open.stop) === " + stop + ")");
        final String close = row + ".querySelector('.buttons button:last-child').click()";
        you.ask(close);
        you.click("Half");
        you.confirm("Close " + MARKET);
        you.await(row + "?.textContent.includes('Long 0.005')");
        assertThat(you.ask(trade + ".then((open) => [open.stopState, Number(open.stop), Boolean(open.target)])"))
                .isEqualTo("ARMED," + stop + ",true");
        you.ask(row + ".querySelector('.name button').click()");
        you.await("document.querySelector('.trade-chart canvas')");
        if (width > 1000) {
            dismissNotifications();
            you.look("trades");
        }
        look("half-closed");
        you.ask(close);
        you.confirm("Close " + MARKET);
        you.await(trade + ".then((open) => !open)");
        shouldExplainTheClosedTrade();
    }

    private void openBracket() throws IOException {
        openTicket("MARKET");
        you.fill("extra", "bracket");
        you.fill("quantity", "0.01");
        you.fill("bracketTakeProfit", priceTimes("1.015"));
        you.fill("bracketStop", priceTimes("0.98"));
        send();
        you.await(POSITION + ".then((quantity) => quantity === 0.01)");
        you.page().point("header .brand", 0);
        look("market");
    }

    private void shouldExplainTheClosedTrade() throws IOException {
        final String link = "document.querySelector('.closed a[href=\"#why/"
                + you.ask(MANUAL_ORDERS + ".then((all) => all[0].id)") + "\"]')";
        you.fill("strategy", "by hand");
        you.await(link + "?.closest('tr').querySelector('.reason').textContent === 'Manual'");
        you.ask(link + "?.scrollIntoView({ block: 'center' })");
        look("closed");
        you.click("Hide");
        you.click("Why closed");
        you.awaitText("close 100% for unassigned");
        you.await(api("orders?shard=1&state=open") + ".then((open) => open.length === 0)");
    }

    void shouldFilterAndExportTheHistory() throws IOException {
        you.go("history");
        you.click("All fills");
        you.fill("strategy", "by hand");
        final String rows = "[...document.querySelectorAll('.fills tbody tr')]";
        you.await(rows + ".length > 0 && " + rows + ".every((row) => row.textContent.includes('Manual'))");
        look("history");
        final List<String> csv = you.ask("fetch(document.querySelector('a[download]').href).then((r) => r.text())")
                .lines()
                .toList();
        assertThat(csv).hasSize(Integer.parseInt(you.ask(rows + ".length")) + 1);
        // The oldest row can be the sale with which stopStrategies closed a market maker's position.
        assertThat(csv.subList(1, csv.size()))
                .allMatch(row -> row.contains(",BTCUSDT.usdm#1,by hand,"))
                .anyMatch(row -> row.contains(",BUY,"));
        you.click("All orders");
        you.awaitText("Stop market");
    }

    void shouldAddALimit() throws IOException {
        you.go("risk");
        you.fill("scope", "account " + (width > 1000 ? 0 : 1));
        you.fill("limit", "DUPLICATE_WINDOW_NS");
        you.awaitText("Enter a duration");
        you.fill("amount", "0.002s");
        you.click("Add limit");
        you.await("document.querySelector('button[aria-label=\"duplicate-window of Binance "
                + (width > 1000 ? "spot" : "futures") + " account: 0.002 s\"]')");
        look("risk");
    }

    void shouldEditADurationWithItsUnit() throws IOException {
        you.go("strategies");
        final String interval = "button[aria-label^=\"requoteIntervalNs: ";
        you.await("document.querySelector('" + interval + "\"]')");
        dismissNotifications();
        you.page().point(interval + "\"]", 1);
        you.awaitText("Minimum time between two reprices");
        assertThat(you.ask("document.querySelector('[name=value] + small').textContent"))
                .isEqualTo("s");
        look("parameter");
        you.fill("value", width > 1000 ? "1.28" : "390ms");
        you.click("Set");
        you.await("document.querySelector('" + interval + width / 1000.0 + " s\"]')");
    }

    void shouldCreateAndRevokeAKey() throws IOException {
        you.go("keys");
        you.fill("name", "my-bot");
        you.click("Create key");
        you.await("document.querySelector('.secret')");
        final String status = "fetch('/v1/positions', { headers: { Authorization: 'Bearer "
                + you.ask("document.querySelector('.secret').textContent") + "' } }).then((r) => r.status)";
        assertThat(you.ask(status)).isEqualTo("200");
        look("keys");
        you.click("Revoke");
        you.confirm("Revoke the API key my-bot?");
        you.awaitText("You have no API keys.");
        assertThat(you.ask(status)).isEqualTo("401");
    }

    /** Ends without a second factor, so that it can run at each screen size. */
    void shouldSignInWithASecondFactor() throws IOException {
        you.go("profile");
        you.fill("password", "correct horse battery");
        you.ask("document.querySelector('[name=password]').form.requestSubmit()");
        you.click("Set up");
        you.await("document.querySelector('.qr')?.naturalWidth");
        look("profile");
        you.fill("code", Totp.code(you.ask("document.querySelector('.secret').textContent"), Totp.step(Instant.now())));
        you.click("Enable");
        you.awaitText("Store these recovery codes");
        final List<String> recoveryCodes =
                you.ask("document.querySelector('.secret').textContent").lines().toList();
        you.ask("fetch('/v1/session', { method: 'DELETE' })");
        you.fill("person", "operator");
        you.fill("password", "correct horse battery");
        you.click("Sign in");
        you.fill("code", recoveryCodes.get(0));
        look("sign-in");
        you.click("Sign in");
        you.awaitText("Each sign-in with your password also needs a code");
        you.fill("code", recoveryCodes.get(1));
        you.click("Disable");
        you.awaitText("Two-factor authentication disabled");
    }

    void shouldConfirmAHaltAndShowItEverywhere() throws IOException {
        you.go("risk");
        final String states = "section[aria-label=\"Trading states\"]";
        you.await("document.querySelector('" + states + " button.danger')");
        you.ask("document.querySelector('" + states + " button.danger').previousElementSibling.click()");
        you.confirm("Its entries are cancelled");
        you.awaitText("Trading is reduce-only.");
        you.ask("document.querySelector('" + states + " button.danger').click()");
        you.confirm("Kill all trading?");
        you.await(Dashboard.shows("Halted by cell") + " && !document.querySelector('" + states + " .state.good')");
        look("halted");
        you.go("strategies");
        you.await("document.querySelector('.card .state.bad') && !document.querySelector('.card .state.good')");
    }
}
