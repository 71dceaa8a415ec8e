"""Moving average cost as docs/cost.md states it, in exact fractions and without any of the ledger's code."""
import collections
import dataclasses
import math
from fractions import Fraction


def cents(exact: Fraction) -> int:
    """Rounds to a whole number, with halves away from zero."""
    return math.floor(abs(exact) + Fraction(1, 2)) * (-1 if exact < 0 else 1)


@dataclasses.dataclass
class Goods:
    """Some units without a cost, and some that are together worth `value`."""
    uncosted: int = 0
    costed: int = 0
    value: int = 0

    @property
    def units(self) -> int:
        return self.uncosted + self.costed

    def split(self, units: int) -> "Goods":
        """Removes units that are present, uncosted ones first."""
        uncosted = min(units, self.uncosted)
        costed = units - uncosted
        part = Goods(uncosted, costed, cents(Fraction(self.value * costed, self.costed)) if costed else 0)
        self.merge(part, -1)
        return part

    def merge(self, other: "Goods", sign: int = 1) -> None:
        self.uncosted += sign * other.uncosted
        self.costed += sign * other.costed
        self.value += sign * other.value


class Level:
    """One item at one location, with the sums that the reports must show for it."""

    def __init__(self) -> None:
        self.stock = Goods()
        self.average: Fraction | None = None
        self.in_transit = 0
        self.sums: collections.Counter[str] = collections.Counter()

    def take(self, units: int) -> Goods:
        present = min(units, max(0, self.stock.units))
        taken = self.stock.split(present) if present else Goods()
        short = units - present
        missing = Goods(short) if self.average is None else Goods(0, short, cents(self.average * short))
        self.stock.merge(missing, -1)
        taken.merge(missing)
        return taken

    def put(self, goods: Goods, *, is_estimate: bool = False) -> None:
        """Adds goods, which first make up for negative stock."""
        arriving, had_stock = dataclasses.replace(goods), self.stock.costed > 0
        filling = arriving.split(min(arriving.units, max(0, -self.stock.units)))
        if filling.units and self.average is None:
            self.stock.uncosted += filling.units
            self.sums["differences"] -= filling.value
            if goods.costed:
                self.stock.costed, self.stock.uncosted = self.stock.uncosted, 0
        elif filling.units:
            assumed = cents(Fraction(self.stock.value * filling.units, self.stock.costed))
            self.stock.merge(Goods(0, filling.units, assumed))
            self.sums["differences"] += assumed - filling.value
        self.stock.merge(arriving)
        if goods.costed and not is_estimate:
            source = self.stock if had_stock else goods
            self.average = Fraction(source.value, source.costed)

    def find(self, units: int) -> int:
        """Adds units of unknown cost, and returns their value."""
        goods = Goods(units) if self.average is None else Goods(0, units, cents(self.average * units))
        self.put(goods, is_estimate=True)
        return goods.value

    def receive(self, units: int, cost: int | None, last_known: Fraction | None) -> None:
        if cost is None and last_known is None:
            self.put(Goods(units))
            return
        value = cents((last_known or 0) * units) if cost is None else cost
        self.put(Goods(0, units, value))
        self.sums["purchases"] += value

    def adjust(self, change: int) -> None:
        self.sums["adjustments"] += self.take(-change).value if change < 0 else -self.find(change)

    def sell(self, units: int) -> Goods:
        goods = self.take(units)
        self.sums["costOfSales"] += goods.value
        return goods

    def take_back(self, goods: Goods) -> None:
        self.put(goods)
        self.sums["costOfSales"] -= goods.value

    def ship(self, units: int, destination: "Level") -> Goods:
        goods = self.take(units)
        self.sums["transfers"] -= goods.value
        destination.sums["transfers"] += goods.value
        destination.in_transit += goods.value
        return goods

    def unload(self, goods: Goods, lost: int) -> None:
        self.in_transit -= goods.value
        self.sums["lostInTransit"] += goods.split(lost).value
        self.put(goods)

    def recall(self, goods: Goods, destination: "Level") -> None:
        destination.in_transit -= goods.value
        destination.sums["transfers"] -= goods.value
        self.sums["transfers"] += goods.value
        self.put(goods)

    def set_cost(self, cost: Fraction, revalue: bool) -> bool:
        """Returns whether the level has taken the cost."""
        stock = self.stock
        revalue = revalue or (self.average == 0 and cost > 0)
        is_taken = revalue or self.average is None or stock.uncosted != 0
        if self.average is None or stock.uncosted:
            had_stock, value = stock.costed > 0, cents(cost * stock.uncosted)
            stock.merge(Goods(-stock.uncosted, stock.uncosted, value))
            self.sums["opening"] += value
            self.average = Fraction(stock.value, stock.costed) if had_stock else cost
        if revalue:
            self.sums["differences"] += cents(cost * stock.costed) - stock.value
            stock.value, self.average = cents(cost * stock.costed), cost
        return is_taken
