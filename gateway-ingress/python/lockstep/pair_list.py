"""The declaration of a pair list. The host parses and applies it."""

from __future__ import annotations


class PairList(str):
    """A rule that selects a bot's pairs again and again, such as `PairList("spot USDT; top 40 by volume")`."""

    __slots__ = ()
