"""Builds the manual's site, which also checks its links."""

import json
import shutil
import subprocess

import pytest

from manual import ROOT


@pytest.mark.slow
def test_the_site_finds_pages_and_settings() -> None:
    if not shutil.which("mkdocs"):
        pytest.skip("needs Material for MkDocs: see .ci/install-services")

    subprocess.run([ROOT / "ops/site/build"], check=True, timeout=300)

    index = json.loads((ROOT / "target/site/search/search_index.json").read_text())
    pages = {entry["location"].partition("#")[0] for entry in index["docs"]}
    assert {"ops/docs/start/tutorial.html", "ops/runbooks/grow.html", "ops/config/cell.conf.html"} <= pages
    assert not [page for page in pages if ".java" in page]
