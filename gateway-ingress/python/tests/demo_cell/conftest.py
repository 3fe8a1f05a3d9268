"""The demo of this package's tests."""

import os
import sys
from collections.abc import Iterator

import pytest

from demo_cell.running_demo import Demo, running_demo
from manual import ROOT


@pytest.fixture(scope="package")
def demo(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Demo]:
    if not list(ROOT.glob("ops/cell/target/cell-*.jar")):
        assert "LOCKSTEP_REQUIRE_SERVICES" not in os.environ, "the engine is not built"
        pytest.skip("the engine is not built: run ./lockstep build")
    environment = {**os.environ, "LOCKSTEP_NO_BUILD": "1", "LOCKSTEP_PYTHON": sys.executable}
    with running_demo(ROOT / "lockstep", tmp_path_factory.mktemp("demo"), environment) as running:
        yield running
