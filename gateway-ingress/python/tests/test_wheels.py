"""Installs wheels that are made from the jars of the last build. test_packages.py tests those of a release."""

import json
import os
import re
import shutil
import tarfile
import zipfile
from pathlib import Path

import lockstep_backend as backend
import lockstep_wheels as wheels
import pytest

from candles import write_folder
from conftest import Engine
from lockstep.old_distribution import remove_leftovers
from manual import ROOT
from user_environment import UserEnvironment

pytestmark = pytest.mark.slow

BACKTEST = ("lockstep", "backtest", "--bot", "cross.py", "--source", "candles", "--json")


@pytest.mark.long
def test_the_wheel_replaces_the_old_distribution_and_names_its_extras(engine: Engine, user: UserEnvironment) -> None:
    engine.run("package", "--directory", "installation")
    main, connectors, bench = wheels.release(user.home, Path("installation"))
    for wheel in (main, connectors, bench):
        with zipfile.ZipFile(wheel) as files:
            [notices] = (name for name in files.namelist() if name.endswith(".dist-info/THIRD-PARTY-NOTICES.txt"))
            assert b"Eclipse Public License" in files.read(notices)
    stale = {f"{wheels.ENGINE}/lib/cli-0.3.0.jar": "", f"{wheels.ENGINE}/runtime/bin/java": ""}
    info = {"METADATA": wheels.metadata("lockstep", "", [], "")}
    user.pip("install", wheels.write(user.home, {"lockstep/engine.py": "", **stale}, info, "lockstep"))
    write_folder(user.home / "candles")

    user.pip("install", "--no-compile", main)
    result = json.loads(user.run(*BACKTEST, LOCKSTEP_NO_BUILD="1").stdout)
    message = user.run("lockstep", "connect", exit_code=2).stderr
    user.pip("install", "--find-links", ".", re.findall("pip install '(.*)'", message)[0])

    assert result["trades"] > 2 and result["version"] == f"Lockstep {wheels.VERSION}"
    assert "Usage: lockstep connect" in user.run("lockstep", "connect", "--help").stdout
    assert not any((user.site_packages / name).exists() for name in stale)
    assert not list(user.site_packages.glob("lockstep-*"))
    assert len(list((user.site_packages / wheels.ENGINE).glob("api/*.jar"))) == 6
    assert all(wheel.stat().st_size < wheels.MAX_BYTES for wheel in (main, connectors, bench))


@pytest.mark.parametrize(("old", "other"), [("__init__.py", "lockstep_trading"), ("engine.py", "numpy")])
def test_an_unrelated_or_unreplaced_distribution_stays(tmp_path: Path, old: str, other: str) -> None:
    files = {
        "lockstep-1.dist-info/RECORD": f"lockstep/{old},,",
        f"lockstep/{old}": "",
        f"{other}-2.dist-info/RECORD": "",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir()
        (tmp_path / name).write_text(text)

    remove_leftovers(tmp_path)

    assert all((tmp_path / name).exists() for name in files)


def test_the_package_without_the_engine_is_typed_and_names_what_it_lacks(user: UserEnvironment) -> None:
    user.pip("install", "--no-compile", backend.build_wheel(str(user.home), {"engine": "false"}))

    command = user.run("lockstep", "demo", exit_code=2)
    research = user.run("python", "-c", "from lockstep import *; history('BTCUSDT')", exit_code=1)

    assert (user.site_packages / "lockstep/py.typed").exists()
    assert "set LOCKSTEP_HOME" in command.stderr
    assert "lockstep.history returns DataFrames and needs pandas" in research.stderr


@pytest.mark.long
def test_a_source_installation_names_a_missing_jdk_or_maven(user: UserEnvironment) -> None:
    archive = user.home / backend.build_sdist(str(user.home))
    user.run("tar", "-xzf", archive)
    source = user.home / wheels.stem()
    (tools := user.home / "tools").mkdir()
    for name in ("bash", "cat", "cksum", "find", "mkdir", "readlink", "sed", "setpriv", "sort"):
        (tools / name).symlink_to(shutil.which(name) or name)

    without_maven = user.pip("install", source, exit_code=1, PATH=f"{user.home / 'venv/bin'}{os.pathsep}{tools}")
    launcher = source / "lockstep"  # it would find this machine's JDK without PATH and JAVA_HOME
    launcher.write_text(launcher.read_text().replace("min_java_version=25", "min_java_version=99"))
    without_jdk = user.pip("install", source / "gateway-ingress/python", exit_code=1)

    assert "apt-get install maven" in without_maven.stderr
    assert "no JDK 99 or newer found. Install one" in without_jdk.stderr and "engine=false" in without_jdk.stderr
    with tarfile.open(archive) as files:
        assert f"{wheels.stem()}/PKG-INFO" in files.getnames()


def test_an_editable_installation_links_to_the_clone(tmp_path: Path) -> None:
    with zipfile.ZipFile(tmp_path / backend.build_editable(str(tmp_path))) as wheel:
        assert wheel.read("lockstep.pth").decode() == f"{ROOT / 'gateway-ingress/python'}\n"


def test_native_libraries_cover_linux_and_macos_on_x64_and_arm(engine: Engine) -> None:
    checked = []
    for module in ("ops/cell", "ops/offsite", "gateway-egress/connect"):
        for jar in (ROOT / module).glob("target/lib/*.jar"):
            with zipfile.ZipFile(jar) as files:
                natives = [name.lower() for name in files.namelist() if name.endswith((".so", ".dylib", ".jnilib"))]
            for system in ("linux", "darwin|mac|osx") if natives else ():
                checked.append(jar.name)
                for processor in ("amd64|x86_64", "aarch_?64|arm64"):
                    assert re.search(f"({system})[/_-]({processor})", " ".join(natives)), jar.name
    assert any(name.startswith("zstd") for name in checked)
