"""The capacity page's tables follow from the performance page. LOCKSTEP_REWRITE=1 recalculates them."""

import os
import re

from manual import ROOT

PAGE = ROOT / "ops/docs/operations/capacity.md"
PERFORMANCE = (ROOT / "ops/docs/reference/performance.md").read_text()


def figures(pattern: str) -> list[float]:
    """The numbers in the pattern's group."""
    found = re.search(pattern, PERFORMANCE, re.MULTILINE)
    assert found, f"performance.md no longer has {pattern}"
    return [float(number.replace(",", "")) for number in re.findall(r"\d(?:[\d,.]*\d)?", found[1])]


def cell(row: str, column: int = 1) -> list[float]:
    return figures(rf"^\| {row}[^|]*" + r"\|[^|]*" * (column - 1) + r"\|([^|]*)")


def unit_costs() -> list[str]:
    (heap_mb,), (million_orders_mb,) = figures(r"state uses (\d+) MB"), figures(r"open orders use (\d+) MB")
    order_kb = (million_orders_mb - heap_mb) / 900
    snapshot_kb = figures(r"instruments \((\d+) MB, in memory")[0] / 100
    return [
        "| unit | cost |",
        "|---|---|",
        f"| quote, in the engine | {1e6 / cell('bestQuote ')[0]:.2f} µs |",
        f"| fill, in the engine | {1e6 / cell('executionReport')[0]:.2f} µs |",
        f"| order, in the engine, from request to second fill | {1e6 / cell('orderLife')[0]:.1f} µs |",
        f"| input, in the cluster: 2 cores at saturation | at most {2e6 / cell('messages a second at', 2)[0]:.0f} µs |",
        f"| open order | {order_kb:.1f} KB of heap and {snapshot_kb:.1f} KB of snapshot |",
        f"| instrument, with 20 levels a side | at most {heap_mb - 100 * order_kb:.0f} KB of heap |",
    ]


def extrapolation() -> list[str]:
    """Starts from the first column of `bench scale`: a rate at which a two-core machine has headroom."""
    rate, cores = cell("market events a second")[0], cell("cores: members")
    log_bytes = rate * cell("log bytes for an event")[0]
    rows = {
        "market events a second": lambda times: f"{times * rate:,.0f}",
        "cells, if each has two cores": str,
        "cores in use, with the paper venue": lambda times: f"{times * sum(cores):.3g}",
        "of which the members": lambda times: f"{times * cores[0]:.3g}",
        "GB of log a day, for each of the three copies": lambda times: f"{times * log_bytes * 86_400 / 1e9:,.0f}",
        "Mbit/s of replication to two followers": lambda times: f"{times * log_bytes * 2 * 8 / 1e6:,.0f}",
    }
    header = ["| | measured | 10 times | 100 times |", "|---|---|---|---|"]
    return header + [f"| {name} | {value(1)} | {value(10)} | {value(100)} |" for name, value in rows.items()]


def test_the_tables_follow_from_the_benchmarks() -> None:
    tables = "\n".join(["", "", *unit_costs(), "", *extrapolation(), "", ""])
    expected, count = re.subn(r"(?s)(?<=\.py -->).*(?=<!-- end)", tables, PAGE.read_text())
    if "LOCKSTEP_REWRITE" in os.environ:
        PAGE.write_text(expected)

    assert count == 1 and PAGE.read_text() == expected
