import subprocess
import sys
from pathlib import Path

import pytest

SCRIPT = Path(__file__).parents[1] / "src/main/resources/io/lockstep/python/hide.py"


@pytest.mark.skipif(sys.platform != "linux", reason="needs Landlock")
def test_only_the_hidden_files_are_unreadable(tmp_path: Path) -> None:
    (tmp_path / "secrets/live").mkdir(parents=True)
    (tmp_path / "link").symlink_to("secrets")
    names = ["bot.py", "config.json", "secrets/operator", "secrets/live/key", "link/feed"]
    for name in names:
        (tmp_path / name).write_text(name)
    hidden = ["secrets", "secrets/live/key", "config.json", "data/missing"]
    command = [sys.executable, "-I", "-S", str(SCRIPT), *hidden, "--", "cat", *names]
    result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=60, check=False)
    if "not implemented" in result.stderr or "not supported" in result.stderr:
        pytest.skip("this kernel lacks Landlock")
    assert result.stdout == "bot.py"
