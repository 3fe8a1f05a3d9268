"""Installs the files of ./lockstep package, and the last commit from a Git URL, and runs the README's bot."""

import json
import re
import shutil
import subprocess
import tarfile
import zipfile
from pathlib import Path

import lockstep_wheels as wheels
import pytest

from candles import write_folder
from manual import ROOT
from test_wheels import BACKTEST
from user_environment import UserEnvironment

pytestmark = [pytest.mark.long, pytest.mark.package]


def packaged(pattern: str) -> Path:
    files = list((ROOT / "target").glob(pattern))
    assert len(files) == 1, f"expected one target/{pattern}: run ./lockstep package"
    return files[0]


def check_backtest(user: UserEnvironment, has_runtime: bool = False) -> None:
    write_folder(user.home / "candles")
    first = user.run(*BACKTEST)
    # With AOTMode=on, a JVM exits if it cannot use its cache.
    second = user.run(*BACKTEST, LOCKSTEP_JAVA_OPTIONS="-XX:AOTMode=on -XshowSettings:properties")

    assert json.loads(first.stdout)["trades"] == json.loads(second.stdout)["trades"] > 2
    assert "creating an AOT cache" in first.stderr and "AOT cache" not in second.stderr
    assert next(user.home.glob(".cache/lockstep/aot/*.aot")).stat().st_size > 0
    assert (f"java.home = {user.home}" in second.stderr) == has_runtime


def check_demo(user: UserEnvironment) -> None:
    trades_often = ("--timeframe=1s", "--set=fast=1", "--set=slow=3")
    demo = user.run("lockstep", "demo", "--bot=cross.py", *trades_often, "--gateways=1", "--for=75s", "--data-dir=cell")
    print(demo.stdout, demo.stderr)

    assert re.search("fills [1-9]", demo.stdout)


@pytest.mark.parametrize("platform", ["any", "manylinux"])
def test_a_wheel_runs_the_bot(user: UserEnvironment, platform: str) -> None:
    user.pip("install", user.download(packaged(f"{wheels.stem()}-py3-none-{platform}*.whl")))

    check_backtest(user, has_runtime=platform != "any")
    check_demo(user)

    for extra in wheels.EXTRAS:
        user.download(packaged(f"*_{extra}-{wheels.VERSION}-*.whl"))
    user.pip("install", "--find-links", ".", "lockstep-trading[bench]")
    for command in ("restore", "bench"):
        assert f"Usage: lockstep {command}" in user.run("lockstep", command, "--help").stdout


def test_a_git_url_runs_the_bot(user: UserEnvironment) -> None:
    subprocess.run(["git", "bundle", "create", user.home / "bundle", "HEAD"], cwd=ROOT, check=True, timeout=300)
    user.run("git", "clone", "bundle", "my clone")
    maven = Path(shutil.which("mvn") or "mvn").parent
    # Without the records of their origin, Maven uses the artifacts that it has, and needs no network.
    without_origins = shutil.ignore_patterns("_remote.repositories", "lockstep")
    shutil.copytree(Path.home() / ".m2/repository", user.home / ".m2/repository", ignore=without_origins)
    subprocess.run(["chown", "-R", str(user.home.stat().st_uid), user.home / ".m2"], check=True, timeout=300)
    variables = {"PATH": f"{user.variables['PATH']}:{maven}", "JDK_JAVA_OPTIONS": f"'-Duser.home={user.home}'"}

    user.pip(
        "install",
        f"lockstep-trading[connectors] @ git+{(user.home / 'my clone').as_uri()}",
        TMPDIR=str(user.home),
        **variables,
    )
    shutil.rmtree(user.home / "my clone")

    check_backtest(user)
    check_demo(user)
    assert "Usage: lockstep connect" in user.run("lockstep", "connect", "--help").stdout


def test_no_package_has_a_trust_store() -> None:
    with (
        zipfile.ZipFile(packaged("*manylinux*.whl")) as wheel,
        tarfile.open(packaged(f"*{wheels.VERSION}-linux-x64.tar.gz")) as archive,
    ):
        for names in (wheel.namelist(), archive.getnames()):
            security = {Path(name).name for name in names if "/runtime/lib/security/" in name}
            assert security == {"blocked.certs", "public_suffix_list.dat"}
