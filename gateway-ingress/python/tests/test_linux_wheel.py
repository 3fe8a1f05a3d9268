"""Installs the Linux wheel of ./lockstep package, and runs each feature that uses or mentions a trimmed library."""

import base64
import hmac
import io
import json
import os
import re
import ssl
import subprocess
import time
import urllib.request
import zipfile
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.error import HTTPError

import lockstep_wheels as wheels
import pytest

from candles import random_candles
from demo_cell.running_demo import Demo, background, reserve_ports, wait_for
from generated.backtests import javac
from linux_wheel.identity_provider import CLIENT, identity_provider
from manual import ROOT
from test_packages import packaged
from user_environment import UserEnvironment, user_environment

pytestmark = [pytest.mark.long, pytest.mark.package]

SOURCES = Path(__file__).with_name("linux_wheel")
LEDGER = "data/paper/venue/venue-ledger.jsonl"
CANDLES = "BTCUSDT-1h.csv"
BOT = """\
from lockstep import Bot

class Hold(Bot):
    symbols = ["BTCUSDT"]
    timeframe = "1s"

    def on_bar(self, bar):
        if not self.position(bar.symbol):
            self.target_weight(bar.symbol, 0.1)
"""
KEYS = (
    "genpkey -algorithm ed25519 -out venue.key",
    "pkey -in venue.key -pubout -out venue.pub",
    "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out provider.key",
    "req -x509 -newkey rsa -nodes -subj /CN=edge -addext subjectAltName=IP:127.0.0.1 -keyout edge.key -out edge.pem",
)
SETTINGS = """
venue {{ strangers = false, keys = [{{ api-key = signed, public-key-file = "{home}/venue.pub" }}] }}
gateway.accounts = [{{ id = 0, venue = BINANCE_SPOT, api-key = signed, key-file = "{home}/venue.key" }}]
edge {{
  certificate = "{home}/edge.pem", certificate-key = "{home}/edge.key", public-url = "{cell.edge}"
  oidc {{ issuer = "{issuer}", client-id = {client}, roles = [{{ claim = sub, value = ada, roles = [viewer] }}] }}
}}
deployment.connectors = ["127.0.0.1:{connect_port}"]
connect {{
  kafka {{ bootstrap-servers = "{cell.kafka}", properties-file = "{home}/kafka.properties" }}
  postgres.url = "{cell.postgres}"
  notify.email {{ to = ["ops@example.com"], from = "cell@example.com" }}
  notify.email {{ host = "127.0.0.1", port = {smtp_port}, security = none }}
}}
"""


def java(source: str, class_path: str, *arguments: object) -> list[str]:
    """The command that runs a source file with the untrimmed libraries of a module."""
    jars = os.pathsep.join(f"{ROOT / class_path}/target/{folder}*" for folder in ("", "lib/"))
    options = ["-XX:TieredStopAtLevel=1", f"-Dlockstep.root={ROOT}", "-cp", jars]
    return [str(javac().with_name("java")), *options, str(SOURCES / source), *map(str, arguments)]


def output(*command: object) -> str:
    return subprocess.run([*map(str, command)], stdout=subprocess.PIPE, text=True, timeout=180).stdout


def backtest(user: UserEnvironment, *arguments: str) -> Any:
    return json.loads(user.run("lockstep", "backtest", *arguments, "--json", LOCKSTEP_NO_BUILD="1").stdout)


def totp(secret: str, step: int) -> str:
    digest = hmac.digest(base64.b32decode(secret), step.to_bytes(8, "big"), "sha1")
    return f"{(int.from_bytes(digest[digest[-1] & 15 :][:4], 'big') & 0x7FFFFFFF) % 1_000_000:06}"


@dataclass
class Cell:
    """A dry run, and the addresses of its servers."""

    user: UserEnvironment
    edge: str
    kafka: str
    postgres: str
    mailbox: str

    def new_browser(self) -> Demo:
        tls = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=self.user.home / "edge.pem"))
        handlers = urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor(), tls
        return Demo(self.user.home, self.edge, urllib.request.build_opener(*handlers))


@pytest.fixture(scope="module")
def installed() -> Iterator[UserEnvironment]:
    with user_environment() as user:
        files = packaged("*manylinux*.whl"), packaged(f"*_connectors-{wheels.VERSION}-*.whl")
        user.pip("install", "--no-compile", *map(user.download, files))
        random_candles(0).to_csv(user.home / CANDLES)
        yield user


@pytest.fixture(scope="module")
def cell(installed: UserEnvironment, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cell]:
    """Has had a fill. The paper venue accepts only requests that are signed with the gateway's Ed25519 key."""
    user, folder, base = installed, tmp_path_factory.mktemp("servers"), reserve_ports()
    log, addresses, smtp_port = folder / "servers.log", folder / "addresses", base + 190
    for command in KEYS:
        user.run("openssl", *command.split())
    (user.home / "hold.py").write_text(BOT)
    (user.home / "kafka.properties").write_text("compression.type=zstd\n")
    mailpit = f"mailpit --disable-version-check --smtp-disable-rdns -s 127.0.0.1:{smtp_port} -l 127.0.0.1:{base + 191}"
    with ExitStack() as stack:
        issuer = stack.enter_context(identity_provider(user.home / "provider.key"))
        stack.enter_context(background(mailpit.split(), log, dict(os.environ)))
        servers = java("Servers.java", "chaos-tests/services", addresses)
        process = stack.enter_context(background(servers, log, dict(os.environ)))
        user.run("lockstep", "init", "--bot=hold.py", "--synthetic", f"--base-port={base}")
        wait_for(lambda: process.poll() is not None or (addresses.exists() and addresses.read_text()), 300)
        assert process.poll() is None, log.read_text()
        kafka, postgres = addresses.read_text().split()
        cell = Cell(user, f"https://127.0.0.1:{base + 130}", kafka, postgres, f"http://127.0.0.1:{base + 191}")
        values = {"issuer": issuer, "client": CLIENT, "connect_port": base + 140, "smtp_port": smtp_port}
        with (user.home / "lockstep.conf").open("a") as file:
            file.write(SETTINGS.format(home=user.home, cell=cell, **values))
        stack.callback(user.run, "lockstep", "down")
        user.run("lockstep", "up", "--detach")
        ledger = user.home / LEDGER
        wait_for(lambda: ledger.exists() and '"fill"' in ledger.read_text(), 180)
        yield cell


def jar_entries(pattern: str) -> dict[str, bytes]:
    with zipfile.ZipFile(packaged("*manylinux*.whl")) as wheel:
        [name] = (name for name in wheel.namelist() if Path(name).match(pattern))
        with zipfile.ZipFile(io.BytesIO(wheel.read(name))) as jar:
            return {name: jar.read(name) for name in jar.namelist() if not name.endswith("/")}


def test_the_wheel_has_at_most_80_mb() -> None:
    assert packaged("*manylinux*.whl").stat().st_size <= 80_000_000


@pytest.mark.parametrize(("jar", "folder"), [("zstd-jni", "linux/amd64"), ("snappy-java", "Linux/x86_64")])
def test_a_jar_has_only_the_native_library_for_linux_x64(jar: str, folder: str) -> None:
    [library] = (name for name in jar_entries(f"{jar}-*.jar") if re.search(r"\.(so|a|dll|dylib|jnilib)$", name))

    assert Path(library).parent.match(folder)


def test_bouncy_castle_has_all_that_its_classes_refer_to_and_loads_nothing_by_name() -> None:
    classes = jar_entries("bcprov-*.jar")
    manifest = classes.pop(wheels.MANIFEST)

    assert b"Bundle-Version" in manifest and b"-Digest" not in manifest
    assert all(name.endswith(".class") for name in classes)
    for content in classes.values():
        assert {f"{name.decode()}.class" for name in re.findall(rb"org/bouncycastle/[\w/$]+", content)} <= {*classes}
        assert not re.search(rb"forName|loadClass|getResource|ResourceBundle|ServiceLoader", content)


@pytest.mark.parametrize("codec", ["SNAPPY", "ZSTD"])
def test_a_backtest_reads_parquet(installed: UserEnvironment, codec: str) -> None:
    (file := installed.home / codec / "BTCUSDT-1h.parquet").parent.mkdir()
    subprocess.run(
        java("ParquetCandles.java", "ops/cell", installed.home / CANDLES, file, codec), check=True, timeout=180
    )

    parquet, csv = (backtest(installed, "--bot=cross.py", f"--source={each}") for each in (file, CANDLES))

    assert parquet["trades"] == csv["trades"] > 2


def test_a_strategy_jar_may_name_types_of_java_desktop(installed: UserEnvironment, tmp_path: Path) -> None:
    api = ROOT / "state-machine/strategy-api/target/classes"
    subprocess.run([javac(), "-cp", api, "-d", tmp_path, SOURCES / "DesktopTypes.java"], check=True, timeout=180)
    with zipfile.ZipFile(installed.home / "desktop.jar", "w") as jar:
        jar.write(tmp_path / "DesktopTypes.class", "DesktopTypes.class")

    assert backtest(installed, "--strategy=desktop.jar", f"--source={CANDLES}")["fills"] == 1


def test_a_user_signs_in_over_tls_with_a_password_and_a_second_factor(cell: Cell) -> None:
    [link] = re.findall(r"#welcome=(\S+)", cell.user.run("lockstep", "sign-in").stdout)
    credentials = {"person": "operator", "password": "correct horse battery staple"}
    browser = cell.new_browser()
    browser.signed_in("POST", "session", link=link)
    browser.signed_in("PUT", "password", password=credentials["password"])
    with pytest.raises(HTTPError, match="401"):
        cell.new_browser().signed_in("POST", "session", person="operator", password="another long password")
    secret = browser.signed_in("POST", "second-factor")["secret"]
    step = int(time.time()) // 30
    browser.signed_in("PUT", "second-factor", code=totp(secret, step))

    # A code works only once, and the edge also accepts the next one.
    session = cell.new_browser().signed_in("POST", "session", **credentials, code=totp(secret, step + 1))

    assert session["person"] == "operator" and session["hasPassword"] and session["hasSecondFactor"]


def test_a_user_signs_in_with_single_sign_on_and_gets_a_jwt(cell: Cell) -> None:
    browser = cell.new_browser()

    browser.browser.open(f"{cell.edge}/oidc/sign-in", timeout=60).close()

    token = browser.signed_in("POST", "tokens", rights="read")["token"]
    request = urllib.request.Request(f"{cell.edge}/v1/session", headers={"Authorization": f"Bearer {token}"})
    with cell.new_browser().browser.open(request, timeout=60) as response:
        session = json.load(response)
    assert session["person"] == "ada" and session["isSingleSignOn"]


def test_kafka_gets_the_fill_of_an_order_that_is_signed_with_ed25519(cell: Cell) -> None:
    command = f"kcat -b {cell.kafka} -C -e -q -t evt.trading.fill.v1 -X isolation.level=read_committed"

    fill = json.loads(wait_for(lambda: output(*command.split()), 180, 1).splitlines()[0])

    assert (fill["event"], fill["side"]) == ("Fill", "BUY")
    assert set(re.findall(r'"account":"(.*?)"', (cell.user.home / LEDGER).read_text())) == {"signed"}


def test_postgres_gets_the_fill(cell: Cell) -> None:
    query = "SELECT DISTINCT side FROM lockstep.trade_history"

    assert wait_for(lambda: output("psql", cell.postgres.removeprefix("jdbc:"), "-Atc", query), 180, 1) == "BUY\n"


def test_a_notification_arrives_by_email(cell: Cell) -> None:
    cell.user.run("lockstep", "notify", "test")

    with cell.new_browser().browser.open(f"{cell.mailbox}/api/v1/messages", timeout=60) as response:
        assert any("Test notification" in each["Subject"] for each in json.load(response)["messages"])


def test_the_fills_are_exported_as_parquet(cell: Cell) -> None:
    options = "--data-dir=data/paper", "--what=fills", "--format=parquet", "--out=tables"

    def exported() -> list[Path]:
        cell.user.run("lockstep", "archive", "export", *options)
        return list(cell.user.home.glob("tables/fills/*/fills.parquet"))

    assert b"\x28\xb5\x2f\xfd" in wait_for(exported, 180)[0].read_bytes()  # the start of a Zstandard frame
