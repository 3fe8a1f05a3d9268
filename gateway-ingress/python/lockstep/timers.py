"""A bot's timers, which run on the time of the engine's log."""

from __future__ import annotations

import calendar
import re
from datetime import date, datetime, time, timedelta, timezone, tzinfo
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from lockstep.events import EPOCH, Timer, time_of

NEVER = 2**63 - 1
MAX_TIMERS = 100
SECOND_NS = 10**9
DAY_NS = 86_400 * SECOND_NS

_UNIT_NS = {
    "ms": 10**6,
    "s": SECOND_NS,
    "m": 60 * SECOND_NS,
    "min": 60 * SECOND_NS,
    "h": 3600 * SECOND_NS,
    "d": DAY_NS,
    "w": 7 * DAY_NS,
}
_DURATION = re.compile(r" *([0-9]{1,9}) *(ms|s|m|min|[hHdDwW]) *")
_DAYS = ("MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN")
_RANGE = "(?:{0})(?:-(?:{0}))?".format("|".join(_DAYS))
_SCHEDULE = re.compile(
    rf"(daily|last day|day (?:[1-9]|1[0-9]|2[0-8])|{_RANGE}(?:, ?{_RANGE})*) +([01]?[0-9]|2[0-3]):([0-5][0-9]) +(\S+)",
    re.IGNORECASE,
)


def duration_ns(name: str, value: object) -> int:
    """Converts text such as "15m", or a timedelta, of 1 ms to 366 days."""
    if isinstance(value, timedelta):
        result = value // timedelta(microseconds=1) * 1000
    else:
        parts = _DURATION.fullmatch(value) if isinstance(value, str) else None
        result = int(parts[1]) * _UNIT_NS[parts[2].lower()] if parts else 0
    if not _UNIT_NS["ms"] <= result <= 366 * DAY_NS:
        raise ValueError(
            f"{name} must be a whole number of ms, s, m, h, d or w such as '15m', positive and at most 366d,"
            f" but is {value!r:.60}"
        )
    return result


def _zone(name: str) -> tzinfo:
    offset = re.fullmatch(r"UTC(?:([+-])(0[0-9]|1[0-4]):([0-5][0-9]))?", name, re.IGNORECASE)
    if offset:
        minutes = int(offset[2] or 0) * 60 + int(offset[3] or 0)
        return timezone(timedelta(minutes=-minutes if offset[1] == "-" else minutes))
    try:
        return ZoneInfo(name)
    except (ZoneInfoNotFoundError, ValueError, OSError):
        raise ValueError(f"unknown time zone {name!r}: use UTC, UTC+05:30 or a name such as Europe/London") from None


def _includes(days: str, day: date) -> bool:
    if days == "DAILY":
        return True
    if days == "LAST DAY":
        return day.day == calendar.monthrange(day.year, day.month)[1]
    if days.startswith("DAY "):
        return day.day == int(days[4:])
    ranges = [(_DAYS.index(each.strip()[:3]), _DAYS.index(each[-3:])) for each in days.split(",")]
    return any((day.weekday() - first) % 7 <= (last - first) % 7 for first, last in ranges)


def next_scheduled_ns(when: object, after_ns: int) -> int:
    """Returns the first time after `after_ns` of a rule such as "MON-FRI 09:30 America/New_York"."""
    parts = _SCHEDULE.fullmatch(when.strip()) if isinstance(when, str) else None
    if not parts:
        raise ValueError(
            f"a schedule must be DAYS HH:MM ZONE, such as 'MON-FRI 09:30 America/New_York', but is {when!r:.80}."
            " DAYS is daily, weekdays such as MON,THU or MON-FRI, day 1 to day 28, or last day"
        )
    clock = time(int(parts[2]), int(parts[3]), tzinfo=_zone(parts[4]))
    day = time_of(after_ns).date() - timedelta(days=1)
    while True:
        due_ns = (datetime.combine(day, clock) - EPOCH) // timedelta(seconds=1) * SECOND_NS
        if due_ns > after_ns and _includes(parts[1].upper(), day):
            return due_ns
        day += timedelta(days=1)


class Timers:
    """Each timer has a due time and a repetition: an interval in nanoseconds, a calendar rule, or None."""

    def __init__(self) -> None:
        self.by_name: dict[str, tuple[int, int | str | None]] = {}

    def set(self, name: str, due_ns: int, repetition: int | str | None) -> None:
        if not isinstance(name, str):
            raise TypeError(f"the name of a timer must be a string, but is {name!r:.60}")
        if name not in self.by_name and len(self.by_name) == MAX_TIMERS:
            raise ValueError(f"a bot can have {MAX_TIMERS} timers, and {name!r} is one more: cancel or reuse one")
        self.by_name[name] = (due_ns, repetition)

    def next_ns(self) -> int:
        return min((due_ns for due_ns, _ in self.by_name.values()), default=NEVER)

    def take_due(self, now_ns: int) -> Timer | None:
        """Returns the earliest expired timer. One that was due several times expires once."""
        if self.next_ns() > now_ns:
            return None
        name = min(self.by_name, key=lambda each: (self.by_name[each][0], each))
        due_ns, repetition = self.by_name.pop(name)
        if isinstance(repetition, int):
            self.by_name[name] = (now_ns + repetition - (now_ns - due_ns) % repetition, repetition)
        elif repetition is not None:
            self.by_name[name] = (next_scheduled_ns(repetition, now_ns), repetition)
        return Timer(name, time_of(due_ns))
