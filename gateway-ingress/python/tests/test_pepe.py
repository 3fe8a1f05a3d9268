"""Dry runs from `init` and `up` on the exchanges' captured lists of instruments. Needs Linux."""

import json
import os
import signal
import time
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from decimal import Decimal
from pathlib import Path

import pytest

from conftest import Engine
from demo_cell.running_demo import wait_for
from listed_exchange import BINANCE, OKX, Exchange, listed_exchange
from test_exchanges import TIMEOUT_SECONDS, Ledger, Machine, booked, descendants

pytestmark = pytest.mark.long

BOT = """
from lockstep import Bot, PairList

class Watch(Bot):
    pair_list = PairList("perpetual USDT; include PEPE/.* ASTER/.* DOGE/.* TESTING/.*")
    timeframe = "5s"

    def on_bar(self, bar):
        pass
"""


# Without a forecast, the pair opens on the first rates instead of after some days.
PAIR = "--strategy=perp-perp --param=forecastNs=0s --param=holdNs=7d"


@pytest.fixture
def exchange() -> Iterator[Exchange]:
    captured = Path(os.environ.get("LOCKSTEP_DATA", "")) / "captured"
    if not captured.is_dir():
        pytest.skip("needs the captured lists in LOCKSTEP_DATA")
    with listed_exchange(captured) as running:
        yield running


@pytest.fixture
def machine(engine: Engine) -> Iterator[Machine]:
    with ExitStack() as stack:
        yield Machine([str(engine.launcher)], dict(os.environ), stack)


def await_text(file: str, text: str) -> None:
    wait_for(lambda: Path(file).exists() and text in Path(file).read_text(), TIMEOUT_SECONDS, 0.5)


def power_off(up) -> None:
    for pid in (up.pid, *descendants(up.pid)):
        with suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
    up.wait(TIMEOUT_SECONDS)


def test_pepe_stays_hedged_until_its_stop(machine: Machine, exchange: Exchange) -> None:
    pairs = "binance:1000PEPE/USDT:USDT,okx:PEPE/USDT:USDT"
    machine.init(f"{PAIR} --pairs={pairs} --exchange=binance:{exchange.url},okx:{exchange.url}")
    up = machine.start("up", "up.log")

    def ledgers() -> tuple[Ledger, Ledger]:
        return Ledger("data/paper/venue"), Ledger("data/paper/venue/okx")

    def await_books(coins: int) -> None:
        """Binance counts thousands of coins. The paper venue's ledger of OKX counts coins, and the cell contracts."""
        wait_for(lambda: [each.coins for each in ledgers()] == [coins // 1000, -coins], TIMEOUT_SECONDS, 0.5)
        wait_for(lambda: booked(machine, "shard") == [coins // 1000, Decimal(-coins) / 10_000_000], 120, 1)
        rows = json.loads(machine.run("command ledger --json"))["balances"]
        assert all(Decimal(each["difference"]) == 0 for each in rows)

    await_books(506_000_000)  # the stake of 5,000 USDT, in OKX's steps of a million coins
    machine.run(f"command set-stop --shard={OKX}.okx#3 0.000010372 --yes")
    await_text("data/paper/venue/okx/venue-ledger.jsonl", '"triggerPrice":"0.000010476"')
    machine.run("halt")
    exchange.funding_ms = (int(time.time()) + 5) * 1000
    wait_for(lambda: all(each.funding for each in ledgers()), TIMEOUT_SECONDS, 0.5)
    machine.run("resume --yes")

    power_off(up)
    machine.start("up", "up.log")
    status = machine.run("status --wait=8m")
    assert "-506000000 PEPE (-50.6 contracts)" in status and "stop 0.000010372 ARMED" in status
    assert "imbalance 0 PEPE" in status
    await_books(506_000_000)

    machine.run("halt")  # otherwise the strategy enters again after its cooldown
    exchange.price = Decimal("0.0000104")  # between the stop and its backstop
    await_books(0)
    wait_for(lambda: booked(machine, "asset") == [each.cash for each in ledgers()], 120, 1)


@pytest.mark.parametrize(
    ("path", "rows", "name", "symbol", "field"),
    [
        ("/api/v5/public/instruments", "data", "instId", OKX, "tickSz"),
        ("/fapi/v1/exchangeInfo", "symbols", "symbol", BINANCE, "filters"),
    ],
)
def test_a_stop_fires_after_a_reboot_with_unreadable_rules(machine, exchange, path, rows, name, symbol, field) -> None:
    pairs = "binance:1000PEPE/USDT:USDT,okx:PEPE/USDT:USDT"
    machine.init(f"{PAIR} --pairs={pairs} --exchange=binance:{exchange.url},okx:{exchange.url}")
    up = machine.start("up", "up.log")

    def await_coins(*coins: int) -> None:
        paths = ("data/paper/venue", "data/paper/venue/okx")
        wait_for(lambda: tuple(Ledger(each).coins for each in paths) == coins, TIMEOUT_SECONDS, 0.5)

    await_coins(506_000, -506_000_000)
    machine.run(f"command set-stop --shard={OKX}.okx#3 0.000010372 --yes")
    await_text("data/paper/venue/okx/venue-ledger.jsonl", '"triggerPrice":"0.000010476"')
    next(each for each in exchange.lists[path][rows] if each[name] == symbol)[field] = "abc"
    power_off(up)

    machine.start("up", "up.log")
    await_text("up.log", f"{symbol} is unreadable at the paper venue's source")
    await_text("up.log", f"keeps its last trading rules, and takes no entries: {symbol} has ")
    exchange.price = Decimal("0.0000104")  # between the stop and its backstop
    await_coins(0, 0)


def test_up_and_apply_name_unsupported_pairs(machine: Machine, exchange: Exchange) -> None:
    exchanges = ",".join(f"{name}:{exchange.url}" for name in ("okx", "binance", "bybit"))
    pairs = "okx:ASTER/USDT:USDT,okx:TESTING/USDT:USDT,binance:NOSUCH/USDT:USDT,bybit:NOSUCH/USDT:USDT"
    reasons = ["has contracts of ASTER", "has no ctType", "not listed by source binance", "not listed by source bybit"]
    machine.init(f"--strategy=momentum --pairs={pairs} --exchange={exchanges}")
    with Path("lockstep.conf").open("a") as file:
        file.write("operator.timeout = 1h\n")  # a wait for it would fail the test
    try:
        output = machine.run("up --detach", exit_code=1)
        assert all(each in output for each in [*reasons, "no instrument that it can trade"])
        Path("lockstep.conf").write_text(Path("lockstep.conf").read_text().replace("okx:ASTER", "okx:PEPE"))
        output = machine.run("apply --dry-run")
        assert [each in output for each in reasons] == [False, True, True, True]
        output = machine.run("apply --yes", exit_code=1)
        assert all(each in output for each in [*reasons[1:], "1 strategies, 1 of them started now"])
        Path("lockstep.conf").write_text(Path("lockstep.conf").read_text().replace("okx:TESTING", "okx:ASTER"))
        assert reasons[0] in machine.run("apply --dry-run")
    finally:
        machine.run("down")


def test_a_pair_list_leaves_out_unsupported_pairs(machine: Machine, exchange: Exchange) -> None:
    listed = exchange.lists["/api/v5/public/instruments"]["data"]
    next(each for each in listed if each["instId"] == "DOGE-USDT-SWAP")["ctVal"] = "300"
    Path("watch.py").write_text(BOT)
    machine.init(f"--bot=watch.py --exchange=okx:{exchange.url}")
    machine.start("up", "up.log")
    await_text("up.log", "the pair list selects 1 of")
    output = Path("up.log").read_text()
    assert f"new: {OKX}" in output
    assert "ASTER-USDT-SWAP is left out of the pair list: ASTER-USDT-SWAP has contracts of ASTER" in output
    assert "watch: DOGE-USDT-SWAP is skipped: unsupported trading rules" in output


def test_record_names_unsupported_pairs(engine: Engine, exchange: Exchange) -> None:
    record = ("record", f"--source=okx:{exchange.url}", "--for=1s")
    unsupported = "--symbols=ASTER/USDT:USDT,TESTING/USDT:USDT,NOSUCH/USDT:USDT"
    reasons = ["has contracts of ASTER", "has no ctType", "NOSUCH-USDT-SWAP of OKX_SWAP: not listed"]
    output = engine.run(*record, unsupported, exit_code=2).stderr
    assert all(each in output for each in [*reasons, "none of the symbols can be recorded"]), output
    done = engine.run(*record, f"{unsupported},PEPE/USDT:USDT")
    output = done.stdout + done.stderr
    assert all(each in output for each in [*reasons, "recording 1 instruments"]), output
