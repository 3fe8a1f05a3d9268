"""The client against the edge of a running demo."""

from __future__ import annotations

import asyncio
import os
from collections.abc import Iterator
from contextlib import closing
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from itertools import islice

import pytest

from demo_cell.flaky_proxy import FlakyProxy
from demo_cell.running_demo import Demo, wait_for
from lockstep import AsyncClient, Client
from lockstep.client import ApiError, EdgeUnreachableError, OutcomeUnknownError
from manual import python_blocks

pytestmark = pytest.mark.slow

SHARD = "BTCUSDT.spot#0"


@pytest.fixture(scope="module")
def key(demo: Demo) -> str:
    return demo.new_key("client", "read,trade,halt,risk,strategies,cluster")


@pytest.fixture(scope="module")
def client(demo: Demo, key: str) -> Client:
    """The makers amend their eight orders until a fill, which can take minutes. So it trades by itself."""
    client = Client(demo.url, key, timeout=120)
    wait_for(lambda: len(client.orders()) >= 8)
    for _ in range(3):
        client.place_order(SHARD, "BUY", "MARKET", "0.001")
    wait_for(client.fills)
    wait_for(lambda: len(client.orders()) > 10)
    return client


@pytest.fixture
def proxy(demo: Demo) -> Iterator[FlakyProxy]:
    with closing(FlakyProxy(demo.url)) as proxy:
        yield proxy


def resting_price(client: Client) -> int:
    return int(client.book("BTCUSDT.spot")["bids"][0][0] * Decimal("0.997"))


@pytest.mark.usefixtures("client")
def test_manual(demo: Demo, key: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    monkeypatch.setitem(os.environ, "LOCKSTEP_URL", demo.url)
    monkeypatch.setitem(os.environ, "LOCKSTEP_API_KEY", key)
    names: dict[str, object] = {}
    for block in python_blocks("integrations/python-client.md"):
        exec(block, names)
    output = capsys.readouterr().out
    assert SHARD in output
    assert "409 " in output


def test_reads_have_exact_amounts_and_times(client: Client) -> None:
    for name in ("summary", "members", "instruments", "balances", "ledger", "strategies", "limits", "report"):
        assert getattr(client, name)(), name
    position = client.positions()[0]
    assert isinstance(position["quantity"], Decimal)
    assert isinstance(client.bars("BTCUSDT.spot", length="5s", limit=2)[0][1], Decimal)
    whole = client.request("GET", "/v1/positions")
    assert isinstance(whole["position"], str)
    assert whole["time"].tzinfo == timezone.utc
    assert client.orders_csv(shard=SHARD).startswith("id,")
    assert client.orders(from_=datetime.now(timezone.utc) + timedelta(days=1)) == []


def test_statements_and_the_inbox(client: Client) -> None:
    assert client.statement(from_=date(2020, 1, 1))
    assert client.statement_csv(table="fills").count("\n") >= 1
    assert "<html" in client.statement_html()
    assert isinstance(client.notifications()["readUntil"], datetime)
    client.set_notification_preferences("warning", desktop=False, muted_topics="fill")
    assert client.notification_preferences()["minSeverity"] == "warning"


def test_lists_follow_pages(client: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("lockstep.client.transport._MAX_PAGE", 3)
    ids = [order["id"] for order in client.orders(limit=8)]
    assert ids == sorted(set(ids), reverse=True)
    assert len(ids) == 8
    entries = client.journal(limit=4)
    assert entries[-1]["cursor"] not in [each["cursor"] for each in client.journal(before=entries[-1]["cursor"])]


def test_commands_and_their_errors(client: Client) -> None:
    price = resting_price(client)
    order = client.place_order(SHARD, "BUY", "LIMIT", 0.001, price=price, expires_after=timedelta(minutes=5))["order"]
    assert client.order(order)["quantity"] == Decimal("0.001")
    assert client.cancel_order(order)["outcome"] == "done"
    assert client.set_limit("OPEN_ORDERS", 5000)["outcome"] == "done"
    change = client.set_limit("OPEN_ORDERS", 6000)
    assert change["outcome"] == "waits"
    assert client.decide_change(change["change"], "drop")["outcome"] == "done"
    for arguments, field in [
        ({"quantity": 0.1 + 0.2, "price": price}, "quantity"),
        ({"quantity": "0.001", "price": None}, "price"),
    ]:
        with pytest.raises(ApiError) as caught:
            client.place_order(SHARD, "BUY", "LIMIT", **arguments)
        assert (caught.value.status, caught.value.field) == (400, field)


def test_a_lost_response_places_one_order(client: Client, key: str, proxy: FlakyProxy) -> None:
    flaky = Client(proxy.url, key)
    price = resting_price(flaky)
    before = len(client.orders(strategy="by hand"))
    proxy.responses_to_lose = 2
    first = flaky.place_order(SHARD, "BUY", "LIMIT", "0.001", price=price)["order"]

    impatient = Client(proxy.url, key, timeout=2)
    impatient._transport._schemas = flaky._transport.schemas()
    proxy.responses_to_lose = 1000
    with pytest.raises(OutcomeUnknownError) as caught:
        impatient.place_order(SHARD, "BUY", "LIMIT", "0.001", price=price - 1)
    again = client.place_order(
        SHARD, "BUY", "LIMIT", "0.001", price=price - 1, idempotency_key=caught.value.idempotency_key
    )
    assert client.outcome(caught.value.idempotency_key)["order"] == again["order"] != first
    assert len(client.orders(strategy="by hand")) == before + 2

    proxy.close()
    with pytest.raises(EdgeUnreachableError):
        flaky.cancel_order(first)
    for order in (first, again["order"]):
        client.cancel_order(order)


def test_streams_resume_without_a_gap_or_duplicate(client: Client, key: str, proxy: FlakyProxy) -> None:
    with client.stream("orders") as steady:
        assert next(steady).kind == "snapshot"
        start = steady.cursors
        expected = list(islice(steady, 12))
    assert isinstance(expected[0].data["quantity"], Decimal)

    with Client(proxy.url, key).stream("orders", "quotes", after=start, every=0.1) as stream:
        received = []
        for message in stream:
            if message.channel == "orders":
                received.append(message)
                proxy.cut()
            if len(received) == len(expected):
                break
        assert received == expected
        connections = proxy.connections
        proxy.cut()
        while proxy.connections == connections:
            received += [message for message in [next(stream)] if message.channel == "orders"]

    async def follow() -> None:
        async with AsyncClient(proxy.url, key).stream("orders", after=start) as later:
            for message in received:
                assert await asyncio.wait_for(anext(later), 60) == message
                proxy.cut()
            connections = proxy.connections
            while proxy.connections == connections:
                received.append(await asyncio.wait_for(anext(later), 60))

    asyncio.run(follow())
    with client.stream("orders", after=start) as steady:
        assert list(islice(steady, len(received))) == received


def test_streams_report_errors(demo: Demo, client: Client) -> None:
    with pytest.raises(ApiError, match="unknown channel"):
        next(client.stream("fill"))
    with client.stream("decisions", after={"decisions": "999999999999.0"}) as silent:
        assert silent.receive(timeout=0) is None
    token = Client(demo.url, demo.new_key("brief", "read")).create_token()["token"]
    with Client(demo.url, token).stream("summary") as stream:
        assert next(stream).kind == "state"
        demo.signed_in("DELETE", "keys/brief")
        with pytest.raises(ApiError, match="expired, revoked"):
            list(islice(stream, 200))
