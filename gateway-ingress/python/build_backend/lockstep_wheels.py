"""Builds the wheels of a release from an unpacked installation, and prints their names.

    lockstep_wheels.py FOLDER INSTALLATION

The Linux x64 wheel is built only if the installation has a Java runtime, and needs a JDK in JAVA_HOME.
"""

import base64
import hashlib
import io
import os
import re
import runpy
import subprocess
import sys
import time
import zipfile
from collections.abc import Callable, Iterator
from pathlib import Path

if sys.version_info >= (3, 11):
    import tomllib
else:
    import tomli as tomllib

SOURCES = Path(__file__).resolve().parents[1]
ROOT = SOURCES.parents[1]
PROJECT = tomllib.loads((SOURCES / "pyproject.toml").read_text("utf-8"))["project"]
NAME: str = PROJECT["name"]
VERSION: str = runpy.run_path(str(SOURCES / "lockstep" / "version.py"))["__version__"]

ENGINE = "lockstep/_engine"
# With the version in the path, jars of another version's distribution are never on the class path.
LIB = f"{ENGINE}/lib-{VERSION}"
# The engine modules of each extra. ops/launcher/wheel.sh names the extras in its error message.
EXTRAS = {"connectors": ["connect", "offsite"], "bench": ["benchmarks"]}
NOTICES = "THIRD-PARTY-NOTICES.txt"
MANIFEST = "META-INF/MANIFEST.MF"
MAX_BYTES = 100_000_000  # PyPI's default limit is 100 MiB
OLDEST_ZIP_TIME = 315_532_800
OLDEST_MANYLINUX = 17

Files = dict[str, Path | str | bytes]
"""The source file or content of each path in a wheel."""


def stem(distribution: str = NAME) -> str:
    return f"{distribution.replace('-', '_')}-{VERSION}"


def tree(folder: Path, prefix: str, pattern: str = "**/*") -> Files:
    files = (file for file in sorted(folder.glob(pattern)) if file.is_file() and "__pycache__" not in file.parts)
    return {f"{prefix}/{file.relative_to(folder).as_posix()}": file for file in files}


def package_files() -> Files:
    return tree(SOURCES / "lockstep", "lockstep")


def engine_files(installation: Path, has_runtime: bool = False) -> Files:
    """The engine without its extras, and without AOT caches, which need file times that pip does not keep."""
    files: Files = {}
    # With a runtime, the size limit leaves no room for the Javadoc. An IDE reads it from the sources.
    for pattern in ("*", "bin/*", "ops/**/*", *(["api/*-sources.jar", "runtime/**/*"] if has_runtime else ["api/*"])):
        files |= tree(installation, ENGINE, pattern)
    for pattern in ("commit", "*.jar", "cell/*.jar"):
        files |= tree(installation / "lib", LIB, pattern)
    digest = hashlib.sha256()
    for file in files.values():
        if isinstance(file, Path) and file.suffix == ".jar":
            digest.update(file.read_bytes())
    return files | {f"{ENGINE}/wheel": f"{VERSION} {digest.hexdigest()} {'runtime' if has_runtime else ''}\n"}


def trimmed(jar: Path, is_kept: Callable[[str], object]) -> bytes:
    """The jar's selected entries, and its manifest without the digests of a signature."""
    result = io.BytesIO()
    with zipfile.ZipFile(jar) as source, zipfile.ZipFile(result, "w") as target:
        target.writestr(source.getinfo(MANIFEST), re.split(rb"(?m)^Name: ", source.read(MANIFEST))[0])
        for entry in source.infolist():
            if entry.filename != MANIFEST and is_kept(entry.filename):
                target.writestr(entry, source.read(entry))
    return result.getvalue()


def bouncy_castle_classes(jar: Path, installation: Path) -> set[str]:
    """The class files that Lockstep's jars refer to, directly or not. For other libraries, the jar is optional."""
    jdeps = [f"{os.environ['JAVA_HOME']}/bin/jdeps", "--multi-release", "25", "--recursive", "-verbose:class"]
    own_jars = sorted(map(str, installation.glob(f"lib/**/*-{VERSION}.jar")))
    references = subprocess.check_output([*jdeps, "-filter:none", "--class-path", str(jar), *own_jars], text=True)
    names = re.findall(r"-> (?:\d+/)?(org\.bouncycastle\.\S+)", references)  # the number is that of META-INF/versions
    return {f"{name.replace('.', '/')}.class" for name in names}


def trimmed_libraries(installation: Path) -> Files:
    """The Linux wheel's replacements for three jars. test_linux_wheel.py runs the features that use them."""
    [zstd] = installation.glob("lib/zstd-jni-*.jar")
    [snappy] = installation.glob("lib/cell/snappy-java-*.jar")
    [bouncy_castle] = installation.glob("lib/bcprov-*.jar")
    classes = bouncy_castle_classes(bouncy_castle, installation)
    jars = {
        zstd: trimmed(zstd, lambda name: "libzstd-jni" not in name or name.startswith("linux/amd64/")),
        snappy: trimmed(snappy, lambda name: "/native/" not in name or "/native/Linux/x86_64/" in name),
        # This also drops the signature, and the service file that names the JCA provider.
        bouncy_castle: trimmed(bouncy_castle, lambda name: re.sub(r"^META-INF/versions/\d+/", "", name) in classes),
    }
    return {f"{LIB}/{jar.relative_to(installation / 'lib')}": content for jar, content in jars.items()}


def extra_files(installation: Path, extra: str) -> Files:
    files: Files = {}
    for module in EXTRAS[extra]:
        files |= tree(installation / "lib", LIB, f"{module}/*.jar")
    return files


def platform_of(runtime: Path) -> str:
    """The oldest glibc that has all symbols of the runtime, which depends on the JDK's vendor."""
    binaries = [*runtime.rglob("*.so"), *runtime.glob("bin/*"), *runtime.glob("lib/jspawnhelper")]
    minors = [int(minor) for file in binaries for minor in re.findall(rb"GLIBC_2\.([0-9]+)", file.read_bytes())]
    return f"manylinux_2_{max([OLDEST_MANYLINUX, *minors])}_x86_64"


def metadata(distribution: str, summary: str, fields: list[str], description: str) -> str:
    lines = [
        "Metadata-Version: 2.2",
        f"Name: {distribution}",
        f"Version: {VERSION}",
        f"Summary: {summary}",
        f"License: {PROJECT['license']}",
        f"Requires-Python: {PROJECT['requires-python']}",
        "Description-Content-Type: text/markdown",
    ]
    return "\n".join([*lines, *fields, "", description])


def main_info(has_separate_extras: bool = False) -> dict[str, str]:
    """The files of the main distribution's .dist-info folder."""
    fields = [f"Classifier: {each}" for each in PROJECT["classifiers"]]
    fields += [f"Requires-Dist: {each}" for each in PROJECT["dependencies"]]
    for extra, dependencies in PROJECT["optional-dependencies"].items():
        required = [f"{NAME}-{extra}=={VERSION}"] if has_separate_extras and extra in EXTRAS else dependencies
        fields += [f"Provides-Extra: {extra}", *(f'Requires-Dist: {each}; extra == "{extra}"' for each in required)]
    scripts = "".join(f"{name} = {function}\n" for name, function in PROJECT["scripts"].items())
    return {
        "METADATA": metadata(NAME, PROJECT["description"], fields, (ROOT / "README.md").read_text("utf-8")),
        "entry_points.txt": f"[console_scripts]\n{scripts}",
    }


def extra_info(extra: str) -> dict[str, str]:
    required = f"{NAME}-connectors" if extra == "bench" else NAME
    summary = f"The Java libraries of {NAME}[{extra}]"
    return {"METADATA": metadata(f"{NAME}-{extra}", summary, [f"Requires-Dist: {required}=={VERSION}"], summary)}


def add(wheel: zipfile.ZipFile, name: str, source: Path | str | bytes) -> str:
    """Returns the file's line in RECORD."""
    content = source.read_bytes() if isinstance(source, Path) else source
    data = content.encode() if isinstance(content, str) else content
    seconds = max(OLDEST_ZIP_TIME, int(os.environ.get("SOURCE_DATE_EPOCH", time.time())))
    entry = zipfile.ZipInfo(name, time.gmtime(seconds)[:6])
    entry.external_attr = (0o100755 if isinstance(source, Path) and os.access(source, os.X_OK) else 0o100644) << 16
    wheel.writestr(entry, data, wheel.compression if name.endswith(".jar") else zipfile.ZIP_DEFLATED)
    digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).rstrip(b"=").decode()
    return f"{name},sha256={digest},{len(data)}\n"


def write(folder: Path, files: Files, info: dict[str, str], distribution: str = NAME, platform: str = "any") -> Path:
    tag = f"py3-none-{platform}"
    info = info | {
        # Purelib even with a runtime: the extras must be installed into the same directory.
        "WHEEL": f"Wheel-Version: 1.0\nGenerator: lockstep\nRoot-Is-Purelib: true\nTag: {tag}\n",
        "LICENSE": (ROOT / "LICENSE").read_text("utf-8"),
    }
    path, prefix = folder / f"{stem(distribution)}-{tag}.whl", f"{stem(distribution)}.dist-info"
    # Compressing a jar again saves a tenth, which is worth the time only in the wheel that is near the size limit.
    with zipfile.ZipFile(path, "w", zipfile.ZIP_STORED if platform == "any" else zipfile.ZIP_DEFLATED) as wheel:
        record = [add(wheel, name, source) for name, source in files.items()]
        record += [add(wheel, f"{prefix}/{name}", text) for name, text in info.items()]
        add(wheel, f"{prefix}/RECORD", "".join([*record, f"{prefix}/RECORD,,\n"]))
    return path


def release(folder: Path, installation: Path) -> Iterator[Path]:
    notices = {NOTICES: (installation / NOTICES).read_text("utf-8")}
    info = main_info(has_separate_extras=True) | notices
    yield write(folder, package_files() | engine_files(installation), info)
    if (installation / "runtime").is_dir():
        files = package_files() | engine_files(installation, has_runtime=True) | trimmed_libraries(installation)
        yield write(folder, files, info, platform=platform_of(installation / "runtime"))
    for extra in EXTRAS:
        yield write(folder, extra_files(installation, extra), extra_info(extra) | notices, f"{NAME}-{extra}")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    for built in release(Path(sys.argv[1]), Path(sys.argv[2])):
        if (size := built.stat().st_size) >= MAX_BYTES:
            sys.exit(f"{built.name} has {size:,} bytes, but must be under {MAX_BYTES:,}: move libraries to an extra")
        print(built.name)
