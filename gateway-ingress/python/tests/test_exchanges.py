"""Cells at several exchanges, from `init` to a reboot. Each exchange is a separate paper venue. Needs Linux."""

import json
import os
import signal
import subprocess
from collections import defaultdict
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from decimal import Decimal
from pathlib import Path
from typing import Any
from urllib.request import urlopen

import lockstep_wheels as wheels
import pytest

from demo_cell.running_demo import background, reserve_ports, wait_for
from funding_history import download_options
from manual import ROOT
from manual_shell import steps
from test_packages import packaged

pytestmark = pytest.mark.long

WALLET = 10_000
TIMEOUT_SECONDS = 600
BOT = """
from lockstep import Bot

class Hold(Bot):
    symbols = {symbols}
    timeframe = "5s"
    warmup = 500

    def on_bar(self, bar):
        self.target_weight(bar.symbol, 0.2)
"""


def descendants(pid: int) -> list[int]:
    children: list[int] = []
    for file in Path(f"/proc/{pid}/task").glob("*/children"):
        with suppress(OSError):
            children += map(int, file.read_text().split())
    return [each for child in children for each in (child, *descendants(child))]


class Machine:
    """Runs Lockstep in the current folder."""

    def __init__(self, command: list[str], variables: dict[str, str], stack: ExitStack) -> None:
        self._command, self._variables, self._stack = command, variables, stack
        self._base = reserve_ports()
        self._urls: dict[str, str] = {}

    def run(self, arguments: str, answers: str = "", exit_code: int | None = 0) -> str:
        words = [*self._command, *arguments.split()]
        done = subprocess.run(
            words, input=answers, env=self._variables, capture_output=True, text=True, timeout=TIMEOUT_SECONDS
        )
        print("$ lockstep", arguments, "\n", done.stdout, done.stderr)
        assert exit_code in (None, done.returncode)
        return done.stdout if not exit_code else done.stdout + done.stderr

    def start(self, arguments: str, log: str) -> subprocess.Popen[bytes]:
        variables = self._variables | ({} if arguments == "up" else {"LOCKSTEP_COMPACT": "1"})
        return self._stack.enter_context(background([*self._command, *arguments.split()], Path(log), variables))

    def start_exchange(self, name: str) -> str:
        """It has only this exchange's protocol, and accepts only this exchange's key."""
        port = self._base + 180 + 2 * len(self._urls)
        self._urls[name] = f"http://127.0.0.1:{port}"
        Path(f"{name}.conf").write_text(f"""venue {{
            port = {port}, http-port = {port + 1}, data-dir = {name}, speed = "0.1", exchanges.{name} {{}}
            balances {{ USDT = "{WALLET}", BTC = "0", ETH = "0" }}
            strangers = false, keys = [{{ api-key = {name}-key, secret = {name}-secret, passphrase = phrase }}]
        }}""")
        self.start(f"venue-simulator --config={name}.conf", f"{name}.log")
        return f"{name}:{self._urls[name]}"

    def pay_funding(self) -> None:
        for index in range(len(self._urls)):
            urlopen(f"http://127.0.0.1:{self._base + 181 + 2 * index}/admin/event?funding-in=1", b"", 60).close()
        wait_for(lambda: all(Ledger(name).funding for name in self._urls), TIMEOUT_SECONDS, 1)

    def post_to_paper_venue(self, event: str) -> None:
        urlopen(f"http://127.0.0.1:{self._base + 102}/admin/event?{event}", b"", 60).close()

    def init(self, options: str) -> None:
        self.run(f"init --base-port={self._base} --wallet={WALLET} {options}")
        with Path("lockstep.conf").open("a") as file:
            file.write('runner.offline = true\nvenue.speed = "0.1"\n')
            file.writelines(f'network.servers.{name}.testnet = "{url}"\n' for name, url in self._urls.items())


@pytest.fixture(params=["clone", pytest.param("wheel", marks=pytest.mark.package)])
def machine(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[Machine]:
    if request.param == "wheel":
        user = request.getfixturevalue("user")
        user.pip("install", user.download(packaged(f"{wheels.stem()}-py3-none-manylinux*.whl")))
        monkeypatch.chdir(user.home)
        command, variables = [*user.as_user, "lockstep"], user.variables
    else:
        command, variables = [str(request.getfixturevalue("engine").launcher)], dict(os.environ)
    with ExitStack() as stack:
        yield Machine(command, variables, stack)
    print(Path("up.log").read_text())


class Ledger:
    """Sums a paper venue's own record."""

    def __init__(self, folder: str) -> None:
        file = Path(folder, "venue-ledger.jsonl")
        facts: list[Any] = [json.loads(line) for line in file.read_text().split("\n")[:-1]] if file.exists() else []
        orders = {each["orderId"]: each for each in facts if each["fact"] == "order"}
        assert len({each["clientOrderId"] for each in orders.values()}) == len(orders), "an order was sent twice"
        self.funding = [Decimal(each["amount"]) for each in facts if each["fact"] == "funding"]
        self.coins, self.cash = Decimal(), sum(self.funding, Decimal(WALLET))
        self.by_symbol: defaultdict[str, Decimal] = defaultdict(Decimal)
        for fill in (each for each in facts if each["fact"] == "fill"):
            bought = Decimal(fill["quantity"]) * (1 if orders[fill["orderId"]]["side"] == "BUY" else -1)
            self.coins += bought
            self.by_symbol[orders[fill["orderId"]]["symbol"]] += bought
            self.cash -= bought * Decimal(fill["price"]) + Decimal(fill["fee"])


def await_hedge(first: str, second: str) -> None:
    """Waits until both legs hold the stake, which is half of the wallet."""

    def is_open() -> bool:
        one, other = Ledger(first), Ledger(second)
        return one.coins == -other.coins and 0.47 < abs(one.cash / WALLET - 1) < 0.51

    wait_for(is_open, TIMEOUT_SECONDS, 1)


def await_position(*folders: str) -> None:
    wait_for(lambda: all(Ledger(each).coins for each in folders), TIMEOUT_SECONDS, 1)


def key(exchange: str) -> str:
    return f"{exchange}-key\n{exchange}-secret\nphrase\n"


def booked(machine: Machine, kind: str) -> list[Decimal]:
    """The cell's USDT wallets (asset) or positions (shard), by account."""
    rows = json.loads(machine.run("command ledger --json"))["balances"]
    return [Decimal(each["ledger"]) for each in rows if kind in each and each.get("asset", "USDT") == "USDT"]


@pytest.mark.parametrize(("first", "second"), [("binance", "okx"), ("okx", "bybit"), ("bybit", "binance")])
def test_a_pair_goes_live_and_survives_a_reboot(machine: Machine, first: str, second: str) -> None:
    both = (first, second)
    exchanges = ",".join(map(machine.start_exchange, both))
    at_any_edge = "--param=enterPpm=-2% --param=leavePpm=-10%"
    machine.init(f"--strategy=perp-perp --pairs=BTC/USDT:USDT --exchange={exchanges} {at_any_edge}")
    up = machine.start("up", "up.log")
    await_hedge("data/paper/venue", f"data/paper/venue/{second}")
    assert not any(Ledger(each).coins for each in both)

    settings = Path("lockstep.conf").read_text()
    assert "unchanged" in machine.run("go-live --testnet", key(first) + key("wrong"), exit_code=1)
    assert Path("lockstep.conf").read_text() == settings and not list(Path("secrets").glob("testnet/*"))
    machine.run("go-live --testnet", key(first) + key(second) + "n\nn\ny\ny\n")
    await_hedge(first, second)
    machine.pay_funding()

    for pid in (up.pid, *descendants(up.pid)):
        with suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
    up.wait(TIMEOUT_SECONDS)
    machine.start("up", "up.log")
    machine.run("status --wait=8m")
    contracts_per_coin = {"okx": 100}
    assert booked(machine, "shard") == [Ledger(each).coins * contracts_per_coin.get(each, 1) for each in both]
    assert "0 change(s)" in machine.run("apply --dry-run")

    machine.run("command exit perp-perp-btc")
    wait_for(lambda: not any(Ledger(each).coins for each in both), TIMEOUT_SECONDS, 1)
    wallets = pytest.approx([Ledger(each).cash for each in both], abs=Decimal("1e-6"))
    wait_for(lambda: booked(machine, "asset") == wallets, 120, 5)
    assert not json.loads(machine.run("status --json"))["restrictions"]


def test_eight_hedged_coins_stay_balanced_through_an_outage_and_a_loss_limit(machine: Machine) -> None:
    coins = ["BTC", "ETH", "SOL", "BNB", "XRP", "ADA", "LTC", "DOT"]
    pairs = ",".join(f"{coin}/USDT:USDT" for coin in coins)
    machine.init(f"--strategy=perp-perp --pairs={pairs} --exchange=binance,okx --synthetic --param=slices=1")
    machine.start("up", "up.log")

    def legs() -> list[tuple[Decimal, Decimal]]:
        first, second = Ledger("data/paper/venue").by_symbol, Ledger("data/paper/venue/okx").by_symbol
        return [(first[f"{coin}USDT"], second[f"{coin}USDT"]) for coin in coins]

    def restrictions() -> str:
        return "\n".join(json.loads(machine.run("status --json", exit_code=None))["restrictions"])

    wait_for(lambda: all(long > 0 and long == -short for long, short in legs()), TIMEOUT_SECONDS, 1)
    # The fall costs the long legs 500 USDT, but the cell nothing. So only the account's limit may trip.
    for scope in ("", "--account binance"):
        machine.run(f"command --yes limit daily-loss 200 {scope}")
        machine.run(f"command --yes limit close-on-loss 1 {scope}")
    held = legs()

    machine.post_to_paper_venue("maintenance=on&exchange=okx")
    for exchange in ("binance", "okx"):
        machine.post_to_paper_venue(f"price-level=0.9&exchange={exchange}")
    wait_for(lambda: "DAILY_LOSS" in restrictions(), TIMEOUT_SECONDS, 2)
    wait_for(lambda: "cannot be closed" in machine.run("status", exit_code=None), TIMEOUT_SECONDS, 2)
    assert "everything" not in restrictions()
    assert legs() == held

    machine.post_to_paper_venue("maintenance=off&exchange=okx")
    wait_for(lambda: not any(long or short for long, short in legs()), TIMEOUT_SECONDS, 1)
    wallets = pytest.approx([Ledger(f"data/paper/venue/{each}").cash for each in ("", "okx")], abs=Decimal("1e-6"))
    wait_for(lambda: booked(machine, "asset") == wallets, 120, 5)
    assert "DIFFERENCE" not in restrictions()


def test_a_running_bot_gains_exchanges(machine: Machine) -> None:
    symbols = ["okx:BTC/USDT:USDT", "binance:BTC/USDT:USDT", "bybit:BTC/USDT"]
    for name in ("okx", "binance", "bybit"):
        machine.start_exchange(name)
    bot = Path("hold.py")
    bot.write_text(BOT.format(symbols=symbols[:1]))
    machine.init("--bot=hold.py --synthetic --param=capital=5000")
    machine.start("up", "up.log")
    await_position("data/paper/venue")

    bot.write_text(BOT.format(symbols=symbols[:2]))
    assert "add a paper account for Binance futures" in machine.run("apply --yes")
    await_position("data/paper/venue/binance")

    without_history = BOT.replace("500", "1")
    bot.write_text(without_history.format(symbols=symbols[:2]))
    machine.run("go-live --testnet", key("okx") + key("binance") + "n\nn\ny\ny\n")
    await_position("okx", "binance")

    bot.write_text(without_history.format(symbols=symbols))
    assert "lockstep go-live --testnet" in machine.run("apply --yes", exit_code=1)
    machine.run("go-live --testnet", key("bybit") + "n\ny\n")
    machine.run("apply --yes")
    await_position("bybit")
    assert "other settings" not in machine.run("doctor")


def test_a_running_bot_keeps_its_exchange_when_another_is_added(machine: Machine) -> None:
    bot, settings = Path("hold.py"), Path("lockstep.conf")
    code = BOT.replace("500", "1")
    bot.write_text(code.format(symbols=["BTCUSDT"]))
    machine.init("--bot=hold.py --synthetic --exchange=okx --param=capital=5000")
    up = machine.start("up", "up.log")
    await_position("data/paper/venue")

    Path("other.py").write_text(code.format(symbols=["binance:BTC/USDT", "binance:ETH/USDT"]).replace("0.2", "0"))
    with settings.open("a") as file:
        file.write('trading.exchange = "binance,okx"\ntrading.strategies.other { bot = other.py }\n')
        file.write("trading.strategies.other.parameters.capital = 1000\n")
    machine.run("apply --yes")

    bot.write_text(code.format(symbols=["BTCUSDT", "ETHUSDT"]))
    machine.run("apply --yes")
    wait_for(lambda: Ledger("data/paper/venue").by_symbol["ETHUSDT"] > 0, TIMEOUT_SECONDS, 1)

    for pid in (up.pid, *descendants(up.pid)):
        with suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
    up.wait(TIMEOUT_SECONDS)
    machine.start("up", "up.log")
    machine.run("status --wait=8m")
    bot.write_text(code.format(symbols=["BTCUSDT", "ETHUSDT"]).replace("0.2", "0.4"))
    machine.run("apply --yes")
    wait_for(lambda: Ledger("data/paper/venue").cash < WALLET - 3500, TIMEOUT_SECONDS, 1)
    assert not Ledger("data/paper/venue/binance").by_symbol

    with settings.open("a") as file:
        file.write("trading.strategies.new { bot = hold.py, parameters.capital = 1000 }\n")
    assert "new: BTCUSDT is ambiguous" in machine.run("apply --yes", exit_code=1)


def test_the_funding_arbitrage_page(machine: Machine) -> None:
    page = steps(ROOT / "ops/docs/start/funding-arbitrage.md")
    download, backtest, init, up, status, close = (each.command.removeprefix("lockstep ") for each in page)
    with download_options() as options:
        machine.run(download + options)
    assert not page[1].missing(machine.run(backtest), has_exact_numbers=False)
    # After two days for the forecast, 58 days of three payments, each 0.04% of 2,500 USDT.
    assert float(json.loads(machine.run(f"{backtest} --json"))["funding"]) == pytest.approx(174, abs=4)

    venues = ("data/paper/venue", "data/paper/venue/bybit")
    machine.init(init.removeprefix("init "))
    machine.start(up, "up.log")
    await_hedge(*venues)
    assert "imbalance" in machine.run(status)
    machine.run(close)
    wait_for(lambda: not any(Ledger(each).coins for each in venues), TIMEOUT_SECONDS, 1)
