"""A local stand-in for the history endpoints of Binance and Bybit. Only their funding rates differ."""

import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from typing import Any
from urllib.parse import parse_qsl, urlsplit

HOUR = 3_600_000
BINANCE_RATE, BYBIT_RATE = "0.0001", "0.0005"
PRICE = 50_000
CANDLE = [str(each) for each in (PRICE, PRICE + 50.1, PRICE - 50.1, PRICE, 1000.001)]


def respond(path: str, query: dict[str, str]) -> Any:
    now = int(time.time() * 1000)
    if path.endswith("/time"):
        return {"serverTime": now, "retCode": 0, "time": now}
    is_funding, limit = "funding" in path, int(query["limit"])
    step = 8 * HOUR if is_funding else HOUR
    start, end = (int(query.get(name) or query[f"{name}Time"]) for name in ("start", "end"))
    times = range(start + -start % step, min(end, now) + 1, step)
    if path.startswith("/fapi/"):
        return [
            {"fundingRate": BINANCE_RATE, "fundingTime": each}
            if is_funding
            else [each, *CANDLE, each + step - 1, "0", 1, "0", "0", "0"]
            for each in times[:limit]
        ]
    rows = [
        {"fundingRate": BYBIT_RATE, "fundingRateTimestamp": str(each)} if is_funding else [str(each), *CANDLE, "0"]
        for each in times[::-1][:limit]
    ]
    return {"retCode": 0, "result": {"list": rows}}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        url = urlsplit(self.path)
        is_archive = url.path.startswith("/data/")
        body = b"" if is_archive else json.dumps(respond(url.path, dict(parse_qsl(url.query)))).encode()
        self.send_response_only(404 if is_archive else 200)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(body)


@contextmanager
def download_options() -> Iterator[str]:
    """Runs the server, and yields the options that direct `data download` to it."""
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        paths = ("binance-archive", "live.binance.spot-rest", "live.binance.usdm-rest", "live.bybit.rest")
        try:
            yield " --set=live.proxy=" + "".join(
                f" --set={each}=http://127.0.0.1:{server.server_port}" for each in paths
            )
        finally:
            server.shutdown()
