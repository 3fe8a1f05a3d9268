from datetime import datetime, timedelta

import pytest

from lockstep.events import time_of
from lockstep.timers import NEVER, Timers, duration_ns, next_scheduled_ns


@pytest.mark.parametrize(
    ("rule", "after", "expected"),
    [
        ("daily 00:00 UTC", "2024-01-01T00:00", "2024-01-02T00:00"),
        ("MON-FRI 09:30 America/New_York", "2024-03-08T15:00", "2024-03-11T13:30"),
        ("sun-mon, thu 1:00 UTC+05:30", "2024-01-01T00:00", "2024-01-03T19:30"),
        ("last day 23:00 UTC-08:00", "2024-03-01T06:00", "2024-03-01T07:00"),
        ("day 28 00:00 UTC", "2024-12-28T00:00", "2025-01-28T00:00"),
    ],
)
def test_schedules_follow_the_calendar(rule: str, after: str, expected: str) -> None:
    after_ns = int(datetime.fromisoformat(after + "+00:00").timestamp()) * 10**9

    assert time_of(next_scheduled_ns(rule, after_ns)) == datetime.fromisoformat(expected + "+00:00")


@pytest.mark.parametrize("rule", ["daily 24:00 UTC", "day 31 00:00 UTC", "daily 00:00", "daily 00:00 Mars/Base", 5])
def test_invalid_schedules_are_rejected(rule: object) -> None:
    with pytest.raises(ValueError, match="a schedule must be|unknown time zone"):
        next_scheduled_ns(rule, 0)


@pytest.mark.parametrize("value", ["1M", "0s", "1.5h", "367d", 60, timedelta(0), None])
def test_invalid_durations_are_rejected(value: object) -> None:
    with pytest.raises(ValueError, match="every must be a whole number"):
        duration_ns("every", value)


def test_an_overdue_timer_expires_once_and_keeps_its_phase() -> None:
    timers = Timers()
    timers.set("repeating", 10, 10)
    timers.set("once", 5, None)

    assert [timer.name for timer in iter(lambda: timers.take_due(47), None)] == ["once", "repeating"]
    assert timers.next_ns() == 50
    assert Timers().next_ns() == NEVER
