"""Chooses trials with Optuna, in stages that each know one more part of the period."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import optuna
from optuna.distributions import BaseDistribution, CategoricalDistribution, FloatDistribution, IntDistribution
from tqdm import tqdm  # type: ignore[import-untyped]

from lockstep.amounts import exact
from lockstep.errors import LockstepError
from lockstep.params import Param
from lockstep.research.objectives import Objective, reads_trades
from lockstep.research.walk_forward import Trial
from lockstep.research.warm_engine import Backtests


class Stepped(NamedTuple):
    low: float
    high: float
    step: float


def search_space(declared: Mapping[str, Param[Any]], given: Mapping[str, Any]) -> dict[str, BaseDistribution]:
    """A parameter that is not given is searched if it declares choices or both bounds."""
    if unknown := given.keys() - declared.keys():
        raise ValueError(f"unknown parameter {min(unknown)}: the bot has {', '.join(declared) or 'none'}")
    ranges = {name: each.choices or each.bounds for name, each in declared.items() if each.is_optimised}
    bounds = {name: each for name, each in ranges.items() if each}
    space = {name: _distribution(declared[name], values) for name, values in {**bounds, **given}.items()}
    if all(each.single() for each in space.values()):
        raise ValueError("nothing to optimise: give a Param min and max, or pass params={'fast': (5, 50)}")
    return space


def _distribution(param: Param[Any], values: Any) -> BaseDistribution:
    if isinstance(values, BaseDistribution):
        return values
    if isinstance(values, tuple) and len(values) == 2 and not isinstance(param.default, (bool, str)):
        return _between(param, *values)
    if isinstance(values, Stepped):
        return _between(param, *values)
    if isinstance(values, range) and values and values.step > 0:
        return IntDistribution(values[0], values[-1], step=values.step)
    choices = values if isinstance(values, Iterable) and not isinstance(values, str) else [values]
    plain = (each.item() if isinstance(each, np.generic) else each for each in choices)
    return CategoricalDistribution([each if isinstance(each, (int, float)) else str(each) for each in plain])


def _between(param: Param[Any], low: Any, high: Any, step: Any = None) -> BaseDistribution:
    """A step counts from the lower bound. The parameter's own applies only if it fits between the bounds."""
    low, high = exact("the lower bound", low), exact("the upper bound", high)
    size = exact("the step", step or param.step or 0)
    size = size if 0 < size <= high - low else Decimal(0)
    high -= (high - low) % size if size else 0
    if param.is_decimal:
        return FloatDistribution(float(low), float(high), step=float(size) or None)
    return IntDistribution(int(low), int(high), step=int(size) or 1)


@dataclass
class Study:
    """`storage` has a line of JSON with the settings, and one for each trial."""

    space: dict[str, BaseDistribution]
    objective: Objective
    parts: int
    seed: int
    jobs: int
    storage: Path
    min_trades: int = 0
    trials: list[Trial] = field(default_factory=list)

    @property
    def needs_trades(self) -> bool:
        return self.min_trades > 0 or reads_trades(self.objective)

    def run(self, backtests: Backtests, count: int, shows_progress: bool) -> None:
        self._resume(backtests)
        verbosity = optuna.logging.get_verbosity()
        optuna.logging.set_verbosity(optuna.logging.WARNING)
        try:
            with tqdm(total=count, initial=len(self.trials), unit="trial", disable=not shows_progress) as bar:
                for stage in range(1, self.parts + 1):
                    missing = len(range(stage - 1, count, self.parts)) - sum(t.stage == stage for t in self.trials)
                    study = self._study(stage)
                    for first in range(0, missing, self.jobs):
                        self._run_batch(backtests, study, stage, min(self.jobs, missing - first))
                        bar.update(len(self.trials) - bar.n)
        finally:
            optuna.logging.set_verbosity(verbosity)

    def _study(self, stage: int) -> optuna.Study:
        sampler = optuna.samplers.TPESampler(seed=(self.seed * 1_000_003 + len(self.trials)) % 2**32)
        study = optuna.create_study(direction="maximize", sampler=sampler)
        for each in self.trials:
            if each.stage <= stage:
                score = each.score(self.objective, stage, self.parts, self.min_trades)
                study.add_trial(optuna.trial.create_trial(params=each.params, distributions=self.space, value=score))
        return study

    def _run_batch(self, backtests: Backtests, study: optuna.Study, stage: int, size: int) -> None:
        asked = [study.ask(self.space) for _ in range(size)]
        for each, result in zip(asked, backtests([each.params for each in asked]), strict=True):
            params = {name: self._on_step(name, value) for name, value in each.params.items()}
            trial = Trial.of(stage, params, result, keeps_trades=self.needs_trades)
            study.tell(each, trial.score(self.objective, stage, self.parts, self.min_trades))
            self.trials.append(trial)
            with self.storage.open("a") as file:
                file.write(json.dumps(trial) + "\n")

    def _on_step(self, name: str, value: Any) -> Any:
        """Optuna's arithmetic gives values such as 0.30000000000000004."""
        space = self.space[name]
        return round(value, 8) if isinstance(space, FloatDistribution) and space.step else value

    def _resume(self, backtests: Backtests) -> None:
        space = {name: optuna.distributions.distribution_to_json(each) for name, each in self.space.items()}
        settings = {"format": 1, "parts": self.parts, "space": space} | ({"trades": True} if self.needs_trades else {})
        header = json.dumps(settings, sort_keys=True).encode() + b"\n"
        with self.storage.open("a+b") as file:
            if not file.tell():
                file.write(header)
            file.seek(0)
            content = file.read()
            if not content.startswith(header):
                raise LockstepError(
                    f"{self.storage} is not a study with these params, folds and objective: use another file"
                )
            file.truncate(content.rindex(b"\n") + 1)  # an interrupted write
        self.trials = [Trial(*json.loads(line)) for line in content.split(b"\n")[1:-1]]
        if self.trials:
            probes = [max(self.trials, key=lambda each: each.figures[name]) for name in ("trades", "profit")]
            for probe, result in zip(probes, backtests([each.params for each in probes]), strict=True):
                if Trial.of(probe.stage, probe.params, result).returns != probe.returns:
                    raise LockstepError(
                        f"the bot, data or options differ from those in {self.storage}: use another file"
                    )
