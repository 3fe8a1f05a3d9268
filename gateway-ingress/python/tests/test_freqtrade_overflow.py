"""Indicators that do not fit in memory."""

import tempfile
import tracemalloc
from pathlib import Path

import pandas as pd
import pytest

from candles import fair_walk
from lockstep.freqtrade.overflow import Overflow


def test_a_stored_frame_is_equal_and_takes_no_memory() -> None:
    candles = fair_walk(1, 2_000)
    frame = pd.concat([candles.add_suffix(str(each)) for each in range(20)], axis=1).copy().assign(up=True, tag="a")
    overflow = Overflow(100)
    assert not overflow.is_needed(100) and overflow.is_needed(1)

    tracemalloc.start()
    stored = overflow.store(frame)
    used_bytes, _ = tracemalloc.get_traced_memory()
    tracemalloc.stop()

    pd.testing.assert_frame_equal(stored, frame)
    assert stored is not frame and used_bytes < frame.memory_usage().sum() / 5
    stored.iloc[0, 0] = 7
    assert stored.iloc[0, 0] == 7


def test_without_a_temporary_folder_it_stays_in_memory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path / "absent"))
    frame, overflow = fair_walk(1, 10), Overflow(0)

    with pytest.warns(UserWarning, match="stay in memory.*absent"):
        assert overflow.store(frame) is frame
    assert not overflow.is_needed(1)
