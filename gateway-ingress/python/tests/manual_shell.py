"""Runs the commands of a page as a reader would, and compares their output with the page's."""

import re
import shlex
import subprocess
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

from demo_cell.running_demo import background, wait_for
from user_environment import UserEnvironment

BLOCK = re.compile(r"^```(\w*)\n(.*?)^```|((?:^    [^\n]+\n)+)", re.DOTALL | re.MULTILINE)
SERVICE = re.compile(r"lockstep (up(?! --detach)|venue-simulator)\b")
VARYING = re.compile(r"[-−+]?\d[\d,.]*|LEADER|FOLLOWER")
TIMEOUT_SECONDS = 600


@dataclass
class Step:
    command: str
    shown: str = ""

    def missing(self, output: str, has_exact_numbers: bool) -> list[str]:
        """The pieces of the shown output that the real one lacks."""

        def normal(text: str) -> str:
            return " ".join((text if has_exact_numbers else VARYING.sub("0", text)).split())

        printed = normal(output)
        return [piece for piece in re.split("[\n…]", self.shown) if normal(piece) not in printed]


def steps(page: Path) -> list[Step]:
    """Each indented line is a command, and a block of text shows the output of the last one."""
    found: list[Step] = []
    for language, content, commands in BLOCK.findall(page.read_text()):
        found += [Step(re.sub(r"\s+# .*", "", line).strip()) for line in commands.splitlines()]
        if language == "text":
            found[-1].shown = content
    return found


class ManualShell(ExitStack):
    """Leaves services running, as in terminals of their own, until it is closed."""

    def __init__(self, user: UserEnvironment) -> None:
        super().__init__()
        self.user = user
        self.services: dict[str, ExitStack] = {}

    def run(self, step: Step, answers: str = "", has_exact_numbers: bool = False) -> None:
        """The output of a service and of status is awaited, because it changes while the cell starts."""
        command = [*self.user.as_user, "bash", "-c", f"cd {shlex.quote(str(self.user.home))} && exec {step.command}"]
        service = SERVICE.search(step.command)
        process = self.start(service[1], command) if service else None
        output = ""

        def matches() -> bool:
            nonlocal output
            if service and process:
                output = self.log(service[1]).read_text()
                assert process.poll() is None, output
                return not step.missing(output, has_exact_numbers)
            result = subprocess.run(
                command,
                env=self.user.variables,
                input=answers,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                text=True,
                timeout=TIMEOUT_SECONDS,
            )
            output, missing = result.stdout, step.missing(result.stdout, has_exact_numbers)
            assert "lockstep status" in step.command or (result.returncode, missing) == (0, [])
            return not missing

        try:
            wait_for(matches, TIMEOUT_SECONDS / 2, pause_seconds=2)
        finally:
            print(f"$ {step.command}\n{output}", flush=True)
            for piece in step.missing(output, has_exact_numbers):
                print(f"missing: {piece}")

    def log(self, service: str) -> Path:
        return self.user.home / f"{service}.log"

    def start(self, service: str, command: list[str]) -> subprocess.Popen[bytes]:
        self.log(service).write_text("")
        self.services[service] = terminal = self.enter_context(ExitStack())
        terminal.callback(lambda: print(self.log(service).read_text()))
        return terminal.enter_context(background(command, self.log(service), self.user.variables))

    def stop(self, service: str) -> None:
        self.services.pop(service).close()
