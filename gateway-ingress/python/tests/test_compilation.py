"""The cache of large source files."""

import os
import sys

import pytest

from lockstep import compilation


@pytest.fixture
def file(tmp_path, monkeypatch):
    monkeypatch.setattr(sys, "dont_write_bytecode", False)
    path = tmp_path / "large.py"
    path.write_text("value = 1\n" + "#" * compilation.MIN_CACHED_BYTES)
    path.chmod(0o600)
    return path


def value_in_a_new_process(file):
    compilation._cached.cache_clear()
    code, mentions = compilation.compiled(file)
    assert (mentions[0].kind, mentions[0].name, code.co_filename) == ("variable", "value", str(file))
    exec(code, names := {})
    return names["value"]


def test_unchanged_file_is_not_parsed_again(file, monkeypatch):
    value_in_a_new_process(file)
    monkeypatch.delattr(compilation, "_compile")
    assert value_in_a_new_process(file) == 1
    assert [each.stat().st_mode & 0o777 for each in file.parent.glob("__pycache__/*")] == [0o600]


def test_edit_with_the_same_size_and_time_is_noticed(file):
    value_in_a_new_process(file)
    time = file.stat().st_mtime_ns
    file.write_text(file.read_text().replace("1", "2"))
    os.utime(file, ns=(time, time))
    assert value_in_a_new_process(file) == 2


def test_damaged_or_unwritable_cache_is_ignored(file):
    value_in_a_new_process(file)
    [cache] = file.parent.glob("__pycache__/*")
    cache.write_bytes(cache.read_bytes()[:-5])
    assert value_in_a_new_process(file) == 1
    cache.unlink()
    cache.mkdir()
    assert value_in_a_new_process(file) == 1
