"""A dry run from `init` and `up`, in the current folder. A second paper venue stands in for the exchange."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
from collections import Counter, defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from decimal import Decimal
from pathlib import Path
from typing import Any

from conftest import Engine
from demo_cell.running_demo import background, reserve_ports, wait_for

DATA = Path("data/paper")


class DryRun:
    def __init__(self, engine: Engine, bot: str, settings: str, *init_options: str, members: int = 1) -> None:
        self._launcher, self._base = str(engine.launcher), reserve_ports()
        addresses = [f"127.0.0.1:{self._base + 10 * each}" for each in range(members)]
        options = f"--base-port={self._base} --exchange=binance:http://127.0.0.1:{self._base + 195}"
        engine.run("init", f"--bot={bot}", "--param=capital=5000", "--wallet=10000", *options.split(), *init_options)
        for each in range(1, members):
            engine.run("principals", f"secrets/member-{each}", f"--names=member-{each}")
        with Path("lockstep.conf").open("a") as file:
            file.write(f"\nrunner.offline = true\ndeployment.members = {json.dumps(addresses)}\n{settings}\n")

    @contextmanager
    def running(self) -> Iterator[None]:
        exchange = f"venue-simulator --port={self._base + 195} --set=http-port={self._base + 196} --data-dir=exchange"
        exchange += " --speed=0.05 --source=synthetic:SOLUSDT,XRPUSDT,ADAUSDT"
        with (
            background([self._launcher, *exchange.split()], Path("exchange.log"), dict(os.environ)),
            background([self._launcher, "up"], Path("up.log"), dict(os.environ)),
        ):
            yield

    def printed(self, pattern: str) -> list[Any]:
        return re.findall(pattern, Path("up.log").read_text())

    def await_more(self, *patterns: str) -> None:
        before = {each: len(self.printed(each)) for each in patterns}

        def has_more() -> bool:
            assert not self.printed("(?:ledger difference|FAULTED|nothing was started).*")
            return all(len(self.printed(each)) > count for each, count in before.items())

        wait_for(has_more, 600, 0.5)

    def status(self) -> Any:
        return json.loads(subprocess.run([self._launcher, "status", "--json"], capture_output=True, timeout=180).stdout)

    def kill(self, process: str) -> None:
        os.kill(int((DATA / f"run/{process}.pid").read_text().split()[0]), signal.SIGKILL)


class Ledger:
    """The paper venue's own record of a spot account. Quantities are by symbol."""

    def __init__(self) -> None:
        facts = [json.loads(line) for line in (DATA / "venue/venue-ledger.jsonl").read_text().split("\n")[:-1]]
        self.orders = {each["orderId"]: each for each in facts if each["fact"] == "order"}
        names = Counter(each["clientOrderId"] for each in self.orders.values())
        self.repeated = [name for name, count in names.items() if count > 1]
        self.held = defaultdict[str, Decimal](Decimal)
        self.prices: dict[str, Decimal] = {}
        self.largest_value = Decimal()
        self._leaves = {number: Decimal(each["quantity"]) for number, each in self.orders.items()}
        for fact in facts:
            if fact["fact"] == "fill":
                self._fill(self.orders[fact["orderId"]], fact)
            elif fact["fact"] in ("rejected", "cancelled", "expired"):
                del self._leaves[fact["orderId"]]

    def _fill(self, order: dict[str, Any], fill: dict[str, Any]) -> None:
        symbol, quantity = order["symbol"], Decimal(fill["quantity"])
        self._leaves[fill["orderId"]] -= quantity
        self.held[symbol] += quantity - Decimal(fill["fee"]) if order["side"] == "BUY" else -quantity
        self.prices[symbol] = Decimal(fill["price"])
        self.largest_value = max(self.largest_value, self.held[symbol] * self.prices[symbol])

    def resting(self, kind: str) -> defaultdict[str, Decimal]:
        quantities = defaultdict[str, Decimal](Decimal)
        for number, leaves in self._leaves.items():
            if leaves and self.orders[number]["type"].startswith(kind):
                quantities[self.orders[number]["symbol"]] += leaves
        return quantities

    def is_protected(self) -> bool:
        """Whether there are backstops, and they equal the holdings up to the dust that fees leave."""
        stops = self.resting("STOP")
        return bool(stops) and all(
            0 <= (held - stops[each]) * self.prices[each] < 5 for each, held in self.held.items()
        )
