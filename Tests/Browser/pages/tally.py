"""A shopkeeper's own books, which know what really happened and nothing of the mistakes that were made in recording it."""
from collections import Counter
from decimal import ROUND_HALF_UP, Decimal


def cents(amount):
    return Decimal(amount).quantize(Decimal("0.01"), ROUND_HALF_UP)


def reais(amount):
    return f"{'-' * (amount < 0)}R${abs(cents(amount)):,}"


class Tally:
    """Moving averages in exact decimals. Each counter is by SKU and location."""

    def __init__(self):
        self.units, self.value, self.revenue, self.cost_of_sales, self.shrinkage = (Counter() for _ in range(5))
        self.purchases = self.opening = Decimal(0)

    def _add(self, level, units, value):
        self.units[level] += Decimal(units)
        self.value[level] += value
        return value

    def _take(self, level, units):
        return -self._add(level, -Decimal(units), -cents(self.value[level] * Decimal(units) / self.units[level]))

    def open(self, level, units, unit_cost):
        self.opening += self._add(level, units, cents(units * Decimal(unit_cost)))

    def buy(self, level, units, unit_cost):
        self.purchases += self._add(level, units, cents(units * Decimal(unit_cost)))

    def send_back(self, level, units):
        self.purchases -= self._take(level, units)

    def sell(self, level, units, price):
        self.cost_of_sales[level] += self._take(level, units)
        self.revenue[level] += cents(Decimal(units) * Decimal(price))

    def give_back(self, level, amount):
        self.revenue[level] -= Decimal(amount)

    def lose(self, level, units):
        self.shrinkage[level] += self._take(level, units)

    def move(self, level, location, units):
        self._add((level[0], location), units, self._take(level, units))
