"""MkDocs hooks. The site has the README and everything that it links to, at the paths of the repository."""

import os
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files

ROOT = Path(__file__).resolve().parents[2]
INDEX = ROOT / "ops/docs/README.md"
LINK = re.compile(r"(?<=]\()(?!https?:)[^)#\s]+")
LIST_ITEM = re.compile(r"(\d+\.|[*-]) +")
DOWNLOADS = {".webp", ".svg", ".ipynb", ".json"}
UNSEARCHED = "---\nsearch:\n  exclude: true\n---\n"


def targets(page: Path, text: str) -> list[Path]:
    return [(page.parent / link).resolve() for link in LINK.findall(text)]


def site_path(path: Path) -> Path:
    """Source files and folders get a page of their own. MkDocs would leave out a hidden name."""
    is_unchanged = path.suffix in DOWNLOADS | {".md"} or not path.exists()
    name = path.relative_to(ROOT).as_posix() + ("" if is_unchanged else ".md")
    return Path(name.lstrip("."))


def on_config(config: MkDocsConfig) -> None:
    """Each row of the index becomes a section of the navigation."""
    config.nav = [{"Overview": "README.md"}, {"All pages": site_path(INDEX).as_posix()}]
    for task, links in re.findall(r"^\| (.+?) \| (.*]\(.*) \|$", INDEX.read_text("utf-8"), re.MULTILINE):
        pages = [site_path(page).as_posix() for page in targets(INDEX, links)]
        config.nav.append({task[0].upper() + task[1:]: pages})


def on_files(files: Files, config: MkDocsConfig) -> Files:
    site = Files([file for file in files if file.src_dir != config.docs_dir])
    pending, seen = [ROOT / "README.md"], set()
    while pending:
        path = pending.pop()
        if path in seen or not path.exists():  # MkDocs reports the link to a missing file
            continue
        seen.add(path)
        if path.suffix == ".md":
            text = path.read_text("utf-8")
            pending += targets(path, text)
            content: str | bytes = reindent_lists(relink(path, text))
        else:
            content = path.read_bytes() if path.suffix in DOWNLOADS else source_page(path)
        site.append(File.generated(config, site_path(path).as_posix(), content=content))
    return site


def relink(page: Path, text: str) -> str:
    folder = site_path(page).parent
    return LINK.sub(lambda link: os.path.relpath(site_path((page.parent / link[0]).resolve()), folder), text)


def source_page(path: Path) -> str:
    """Of these pages, only the settings files are searchable."""
    text = "\n".join(sorted(each.name for each in path.iterdir())) if path.is_dir() else path.read_text("utf-8")
    language = path.suffix[1:] if path.suffix in {".java", ".py", ".xml", ".yaml", ".yml"} else "text"
    front = "" if path.suffix == ".conf" else UNSEARCHED
    return f"{front}# {path.relative_to(ROOT).as_posix()}\n\n`````{language}\n{text}\n`````\n"


def reindent_lists(text: str) -> str:
    """Python-Markdown needs four spaces before the blocks of a list item, and an empty line after them."""
    lines: list[str] = []
    padding, is_fenced, has_block = "", False, False
    for line in text.splitlines():
        is_fenced ^= line.startswith("```")
        if line.startswith(" ") and not is_fenced:
            has_block |= not lines[-1]
            line = padding + line
        elif line:
            item = None if is_fenced else LIST_ITEM.match(line)
            if item and (has_block or not padding):
                lines.append("")
            padding, has_block = " " * (4 - item.end()) if item else "", False
        lines.append(line)
    return "\n".join(lines)
