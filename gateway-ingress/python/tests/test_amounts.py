import random
from decimal import Decimal

import numpy as np
import pytest

from lockstep import Amount, Instrument, Param
from lockstep.bars import BarBuffer

SPOT = Instrument(0, "BTCUSDT", [-2, 1000, 1, 10, 10, 500_000_000, 0])
PERPETUAL = Instrument(0, "SHIBUSDT", [-8, 1, 1, 1, 1, 0, 1])


def test_amounts_combine_exactly_with_floats() -> None:
    price = Amount("100.10")

    assert repr(price * 0.95) == "Amount('95.0950')"
    assert 0.1 + price - 0.2 == Decimal(100)
    assert price == 100.1 and price <= 100.1 and price > 100.09 and not price > float("nan")
    assert hash(price) == hash(Decimal("100.1"))
    assert isinstance(round(-abs(500 / price), 2) * 0.5, Amount)
    assert f"{Amount('7.5E-7')} {price:.1f}" == "0.00000075 100.1"


def test_numpy_treats_amounts_as_floats() -> None:
    assert (np.array([200.0]) / Amount(100)).dtype == np.float64
    assert np.float64(99) < Amount(100) > np.float64(99)
    assert np.log(Amount(1)) == 0


def test_floats_give_the_ticks_and_lots_of_their_decimal_text() -> None:
    generator = random.Random(1)
    for _ in range(2000):
        count = generator.randrange(1, 10 ** generator.randrange(1, 14))
        assert SPOT.ticks(count / 100, "down") == SPOT.ticks(count * 0.01, "up") == count
        assert PERPETUAL.position_lots(-count * 1e-8) == -count


def test_rounding_has_a_direction() -> None:
    assert [SPOT.ticks("1.015", rounding) for rounding in ("down", "up", "nearest")] == [101, 102, 102]
    assert SPOT.order_lots(Decimal("0.00019999")) == 10
    assert PERPETUAL.position_lots("-0.000000019") == -1
    assert PERPETUAL.position_lots("89999999999.99999999") == 8_999_999_999_999_999_999
    assert SPOT.weight_ppb(np.float32(0.25)) == SPOT.weight_ppb("0.25") == 250_000_000


@pytest.mark.parametrize(
    ("instrument", "quantity", "message"),
    [
        (SPOT, -1, "Spot cannot be sold short"),
        (SPOT, float("nan"), "must be a finite number, but is nan"),
        (SPOT, "1,5", "must be a number such as"),
        (SPOT, None, "must be a number, but is NoneType"),
        (SPOT, True, "must be a number, but is bool"),
        (SPOT, "1e999999", "must be from 0 to 90000000000"),
        (PERPETUAL, 12345678.9, "needs more than the 15 digits of a float"),
    ],
)
def test_invalid_quantities_are_rejected(instrument: Instrument, quantity: object, message: str) -> None:
    with pytest.raises((TypeError, ValueError), match=message):
        instrument.position_lots(quantity)


def test_params_keep_the_type_of_their_default() -> None:
    values = [each.value(each.scaled_default) for each in (Param(3), Param(True), Param(0.07), Param(Decimal("0.1")))]

    assert [repr(value) for value in values] == ["3", "True", "0.07", "Amount('0.1')"]
    with pytest.raises(ValueError, match="at most 8 decimal places"):
        Param(1 / 3)


def test_stored_bars_never_change() -> None:
    buffer = BarBuffer(SPOT, "1s", 10**9, keep=3)
    buffer.append([0, 1, 1, 1, 2_899_513, 1])
    first = buffer.columns[3][:1]
    for number in range(5000):
        buffer.append([0, 1, 1, 1, number, 1])
        assert number < 2 or list(buffer.columns[3][: buffer.size][-2:]) == [(number - 1) / 100, number / 100]

    assert first[0] == 28995.13
    with pytest.raises(ValueError, match="read-only"):
        first[0] = 1
