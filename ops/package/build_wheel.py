"""Builds a wheel of the Python package, and prints its name. Needs only the standard library of Python 3.11.

build_wheel.py FOLDER                 the pure wheel
build_wheel.py FOLDER INSTALLATION    the Linux x64 wheel, which includes an installation with its Java runtime
"""

import base64
import hashlib
import os
import re
import runpy
import sys
import time
import zipfile
from collections.abc import Iterator
from pathlib import Path

import tomllib

ROOT = Path(__file__).resolve().parents[2]
PROJECT = ROOT / "gateway-ingress" / "python"
OLDEST_ZIP_TIME = 315_532_800
OLDEST_MANYLINUX = 17


def files_of(folder: Path) -> Iterator[Path]:
    return (file for file in sorted(folder.rglob("*")) if file.is_file() and "__pycache__" not in file.parts)


def engine_files(installation: Path) -> Iterator[tuple[str, Path]]:
    """Leaves out the second copy of the package, and the AOT caches, which need file times that pip does not keep."""
    for file in files_of(installation):
        name = file.relative_to(installation)
        if name.parts[0] != "gateway-ingress" and ".aot" not in name.suffixes:
            yield f"lockstep/_engine/{name}", file


def platform_tag(runtime: Path) -> str:
    """The oldest glibc that has all symbols of the runtime, which depends on the JDK's vendor."""
    binaries = [file for file in files_of(runtime) if file.suffix == ".so" or os.access(file, os.X_OK)]
    minors = [int(minor) for file in binaries for minor in re.findall(rb"GLIBC_2\.([0-9]+)", file.read_bytes())]
    return f"manylinux_2_{max([OLDEST_MANYLINUX, *minors])}_x86_64"


def metadata(version: str, tag: str) -> dict[str, str]:
    project = tomllib.loads((PROJECT / "pyproject.toml").read_text())["project"]
    lines = [
        "Metadata-Version: 2.1",
        f"Name: {project['name']}",
        f"Version: {version}",
        f"Summary: {project['description']}",
        f"License: {project['license']}",
        f"Requires-Python: {project['requires-python']}",
        *(f"Classifier: {each}" for each in project["classifiers"]),
        *(f"Requires-Dist: {each}" for each in project["dependencies"]),
    ]
    for extra, dependencies in project["optional-dependencies"].items():
        lines += [f"Provides-Extra: {extra}", *(f'Requires-Dist: {each}; extra == "{extra}"' for each in dependencies)]
    scripts = "".join(f"{name} = {function}\n" for name, function in project["scripts"].items())
    is_pure = str(tag.endswith("-any")).lower()
    return {
        "METADATA": "\n".join(lines) + "\n",
        "WHEEL": f"Wheel-Version: 1.0\nGenerator: lockstep\nRoot-Is-Purelib: {is_pure}\nTag: {tag}\n",
        "entry_points.txt": f"[console_scripts]\n{scripts}",
        "LICENSE": (ROOT / "LICENSE").read_text(),
    }


def add(wheel: zipfile.ZipFile, name: str, data: bytes, is_executable: bool = False) -> str:
    """Returns the file's line in RECORD."""
    seconds = max(OLDEST_ZIP_TIME, int(os.environ.get("SOURCE_DATE_EPOCH", time.time())))
    entry = zipfile.ZipInfo(name, time.gmtime(seconds)[:6])
    entry.external_attr = (0o100755 if is_executable else 0o100644) << 16
    wheel.writestr(entry, data, zipfile.ZIP_STORED if name.endswith(".jar") else zipfile.ZIP_DEFLATED)
    digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).rstrip(b"=").decode()
    return f"{name},sha256={digest},{len(data)}\n"


def build(folder: Path, installation: Path | None) -> Path:
    version = runpy.run_path(str(PROJECT / "lockstep" / "version.py"))["__version__"]
    files = [(str(file.relative_to(PROJECT)), file) for file in files_of(PROJECT / "lockstep")]
    tag = "py3-none-any"
    if installation:
        files += engine_files(installation)
        tag = f"py3-none-{platform_tag(installation / 'runtime')}"
    path = folder / f"lockstep-{version}-{tag}.whl"
    info = f"lockstep-{version}.dist-info"
    with zipfile.ZipFile(path, "w") as wheel:
        record = [add(wheel, name, file.read_bytes(), os.access(file, os.X_OK)) for name, file in files]
        record += [add(wheel, f"{info}/{name}", text.encode()) for name, text in metadata(version, tag).items()]
        add(wheel, f"{info}/RECORD", "".join([*record, f"{info}/RECORD,,\n"]).encode())
    return path


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    print(build(Path(sys.argv[1]), Path(sys.argv[2]) if len(sys.argv) == 3 else None).name)
