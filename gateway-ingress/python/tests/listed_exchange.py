"""A local exchange with captured lists of instruments, and PEPE's market data in Binance's and OKX's protocols."""

import base64
import gzip
import hashlib
import json
import struct
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from decimal import Decimal
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import count
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlsplit

BINANCE, OKX = "1000PEPEUSDT", "PEPE-USDT-SWAP"
FUNDING_MS = 8 * 3_600_000
STEP_SECONDS = 0.2
LISTS = {
    "/fapi/v1/exchangeInfo": "binance-usdm-exchange-info",
    "/fapi/v1/fundingInfo": "binance-usdm-demo-funding-info",
    "/api/v5/public/instruments": "okx-demo-instruments-swap",
    "/v5/market/instruments-info": "bybit-instruments-linear",
}
Book = dict[str, dict[str, str]]


def step_now() -> int:
    return int(time.time() / STEP_SECONDS)


class Exchange(ThreadingHTTPServer):
    def __init__(self, captured: Path) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.price = Decimal("0.000009876")
        self.funding_ms = (int(time.time() * 1000) // FUNDING_MS + 2) * FUNDING_MS
        self.lists: dict[str, Any] = {
            path: json.loads(gzip.decompress((captured / f"{name}.json.gz").read_bytes()))
            for path, name in LISTS.items()
        }
        self.lists["/v5/market/instruments-info"]["result"]["nextPageCursor"] = ""

    def book(self, symbol: str, step: int) -> Book:
        """Swings by a few of OKX's ticks, so that resting orders fill. Each level is worth about 10 million USDT."""
        coins, tick, size = (
            (1000, Decimal("1e-7"), "1000000000") if symbol == BINANCE else (1, Decimal("1e-9"), "100000.5")
        )
        bid = (self.price + abs(step // 2 % 8 - 4) * Decimal("1e-9")) * coins
        return {
            "bids": {f"{bid.quantize(tick) - each * tick:f}": size for each in range(5)},
            "asks": {f"{bid.quantize(tick) + (each + 1) * tick:f}": size for each in range(5)},
        }

    def next_funding_ms(self) -> int:
        return self.funding_ms + (FUNDING_MS if time.time() * 1000 > self.funding_ms else 0)


@contextmanager
def listed_exchange(captured: Path) -> Iterator[Exchange]:
    with Exchange(captured) as exchange:
        threading.Thread(target=exchange.serve_forever, daemon=True).start()
        try:
            yield exchange
        finally:
            exchange.shutdown()


def changes(before: Book, after: Book, side: str, *rest: str) -> list[list[str]]:
    levels = dict.fromkeys(before.get(side, {}), "0") | after[side]
    return [[price, size, *rest] for price, size in levels.items()]


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Exchange

    def do_GET(self) -> None:
        url = urlsplit(self.path)
        if key := self.headers["Sec-WebSocket-Key"]:
            with suppress(OSError):
                self.stream(key, url.path)
            return
        body = self.respond(url.path, dict(parse_qsl(url.query)))
        text = json.dumps(body).encode()
        self.send_response(404 if body is None else 200)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def respond(self, path: str, query: dict[str, str]) -> Any:
        if path == "/fapi/v1/depth":
            step, now_ms = step_now(), int(time.time() * 1000)
            book = self.server.book(BINANCE, step)
            sides = {side: changes({}, book, side) for side in book}
            return {"lastUpdateId": 10 * step + 5, "E": now_ms, "T": now_ms, **sides}
        if path == "/api/v5/public/funding-rate":
            return {"code": "0", "data": [self.okx_funding(query["instId"])]}
        if path == "/api/v5/market/tickers":
            ticker = dict.fromkeys(("last", "bidPx", "askPx", "open24h", "vol24h", "volCcy24h"), "1")
            listed = self.server.lists["/api/v5/public/instruments"]["data"]
            return {"code": "0", "data": [{"instId": each["instId"], **ticker} for each in listed]}
        return self.server.lists.get(path)

    def stream(self, key: str, path: str) -> None:
        accept = hashlib.sha1(f"{key}258EAFA5-E914-47DA-95CA-C5AB0DC85B11".encode()).digest()
        self.send_response(101)
        self.send_header("Upgrade", "websocket")
        self.send_header("Connection", "Upgrade")
        self.send_header("Sec-WebSocket-Accept", base64.b64encode(accept).decode())
        self.end_headers()
        self.close_connection = True
        before: Book = {}
        for step in count(step_now() + 1):
            time.sleep(max(0, step * STEP_SECONDS - time.time()))
            book = self.server.book(OKX if path.startswith("/ws/v5") else BINANCE, step)
            for frame in (self.okx if path.startswith("/ws/v5") else self.binance)(step, before, book):
                text = json.dumps(frame, separators=(",", ":")).encode()
                size = bytes([len(text)]) if len(text) < 126 else struct.pack("!BH", 126, len(text))
                self.wfile.write(b"\x81" + size + text)
            before = book

    def binance(self, step: int, before: Book, book: Book) -> Iterator[Any]:
        (bid, size), (ask, _) = (next(iter(side.items())) for side in book.values())
        now_ms, last = int(time.time() * 1000), 10 * step
        levels = {side[0]: changes(before, book, side) for side in book}
        trade = {"a": step, "f": step, "l": step, "p": (ask, bid)[step % 2], "q": size, "m": step % 2 == 1}
        mark = {"p": bid, "P": bid, "i": bid, "r": "0.00010000", "T": self.server.next_funding_ms()}
        events = {
            "depth@100ms": {"e": "depthUpdate", "U": last - 9, "u": last, "pu": last - 10, **levels},
            "bookTicker": {"e": "bookTicker", "u": last, "b": bid, "B": size, "a": ask, "A": size},
        }
        if self.path.startswith("/market"):
            events = {"aggTrade": {"e": "aggTrade", **trade}, "markPrice@1s": {"e": "markPriceUpdate", **mark}}
        for name, data in events.items():
            yield {"stream": f"{BINANCE.lower()}@{name}", "data": {"E": now_ms, "T": now_ms, "s": BINANCE} | data}

    def okx(self, step: int, before: Book, book: Book) -> Iterator[Any]:
        (bid, size), (ask, _) = (next(iter(side.items())) for side in book.values())
        levels = {side: changes(before, book, side, "0", "1") for side in book}
        trade = {"tradeId": str(step), "px": (ask, bid)[step % 2], "sz": size, "side": ("buy", "sell")[step % 2]}
        rows = {
            "books": {**levels, "checksum": 0, "prevSeqId": step - 1 if before else -1, "seqId": step},
            "bbo-tbt": {"asks": [[ask, size, "0", "1"]], "bids": [[bid, size, "0", "1"]], "seqId": step},
            "trades": {"instId": OKX, **trade},
            "funding-rate": self.okx_funding(OKX),
            "mark-price": {"instId": OKX, "instType": "SWAP", "markPx": bid},
        }
        for channel, row in rows.items():
            action = {"action": "update" if before else "snapshot"} if channel == "books" else {}
            data = [{**row, "ts": str(int(time.time() * 1000))}]
            yield {"arg": {"channel": channel, "instId": OKX}, **action, "data": data}

    def okx_funding(self, symbol: str) -> dict[str, Any]:
        due_ms = self.server.next_funding_ms()
        times = {"fundingTime": str(due_ms), "nextFundingTime": str(due_ms + FUNDING_MS)}
        return {"instId": symbol, "instType": "SWAP", "fundingRate": "0.0009", **times}

    def log_message(self, *_: Any) -> None:
        pass
