"""An OpenID Connect provider that signs in the user ada at once. It signs with an ECDSA key from openssl."""

import base64
import json
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from urllib.parse import parse_qsl, urlencode, urlsplit

CLIENT = "lockstep"


def openssl(*arguments: object, data: bytes = b"") -> bytes:
    command = ["openssl", *map(str, arguments)]
    return subprocess.run(command, input=data, capture_output=True, check=True, timeout=60).stdout


def encoded(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def public_key(key: Path) -> dict[str, str]:
    point = openssl("pkey", "-in", key, "-pubout", "-outform", "DER")[-64:]
    return {"kty": "EC", "crv": "P-256", "x": encoded(point[:32]), "y": encoded(point[32:])}


def signed(claims: dict[str, object], key: Path) -> str:
    text = ".".join(encoded(json.dumps(part).encode()) for part in ({"alg": "ES256"}, claims))
    der = openssl("dgst", "-sha256", "-sign", key, data=text.encode())
    numbers = der[4 : 4 + der[3]], der[6 + der[3] :]  # a DER sequence of two integers
    return f"{text}.{encoded(b''.join(each[-32:].rjust(32, bytes(1)) for each in numbers))}"


@contextmanager
def identity_provider(key: Path) -> Iterator[str]:
    """Yields the issuer. The authorization code is the nonce, so the provider has no state."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            url = urlsplit(self.path)
            if url.path == "/authorize":
                query = dict(parse_qsl(url.query))
                result = urlencode({"state": query["state"], "code": query["nonce"]})
                self.send_response(303)
                self.send_header("Location", f"{query['redirect_uri']}?{result}")
                self.end_headers()
            elif url.path == "/keys":
                self.respond(keys=[public_key(key)])
            else:
                self.respond(
                    issuer=issuer,
                    authorization_endpoint=f"{issuer}/authorize",
                    token_endpoint=f"{issuer}/token",
                    jwks_uri=f"{issuer}/keys",
                    subject_types_supported=["public"],
                )

        def do_POST(self) -> None:
            form = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
            now = int(time.time())
            claims = {"iss": issuer, "aud": CLIENT, "sub": "ada", "nonce": form["code"], "iat": now, "exp": now + 600}
            self.respond(token_type="Bearer", access_token="unused", id_token=signed(claims, key))

        def respond(self, **body: object) -> None:
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        issuer = f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield issuer
        finally:
            server.shutdown()
