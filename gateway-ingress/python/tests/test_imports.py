import graphlib
import re
from pathlib import Path

import lockstep


def test_the_parts_of_the_package_have_no_import_cycle() -> None:
    package = Path(lockstep.__file__).parent
    imports: dict[str, set[str]] = {}
    for file in package.rglob("*.py"):
        part = file.relative_to(package).parts[0].removesuffix(".py")
        found = re.findall(r"^\s*from lockstep(?:\.| import )(\w+)", file.read_text(), re.M)
        imports.setdefault(part, set()).update(set(found) - {part})

    order = list(graphlib.TopologicalSorter(imports).static_order())

    assert order.index("bridge") < order.index("bot") < order.index("runtime") < order.index("research")
