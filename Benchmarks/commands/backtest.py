"""Fill rate against average stock value, for suggested and for fixed minimums and maximums, on real demand.

Plays the Online Retail data set with `estoque simulate --reordering`, prints the table of reordering.md, and draws its chart.
"""

import json
import math
import pathlib
import subprocess
from typing import NamedTuple

import command
from local_cluster import ESTOQUE

POLICIES = {
    "suggested": ("suggested", "service level {} %", "#0b6e4f"),
    "setOnce": ("fixed for each item", "minimum of {} days", "#2f5d9b"),
    "uniform": ("fixed, the same for all", "minimum of {} units", "#b26a00"),
}
WIDTH, HEIGHT, LEFT, RIGHT, TOP, BOTTOM = 720, 440, 56, 28, 44, 52
VALUE_STEP, FILL_STEP = 100_000, 10


class Point(NamedTuple):
    policy: str
    setting: int
    fill: float
    value: int
    orders: int


def draw(points: list[Point]) -> str:
    """Returns the chart as SVG."""
    value_max = VALUE_STEP * max(1, math.ceil(max(point.value for point in points) / VALUE_STEP))
    fill_min = min(100 - FILL_STEP, FILL_STEP * math.floor(min(point.fill for point in points) / FILL_STEP))

    def x(value: float) -> str:
        return f"{LEFT + (WIDTH - LEFT - RIGHT) * value / value_max:.1f}"

    def y(fill: float) -> str:
        return f"{TOP + (HEIGHT - TOP - BOTTOM) * (100 - fill) / (100 - fill_min):.1f}"

    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {HEIGHT}" font-family="system-ui, sans-serif" font-size="12">',
        "<style>rect{fill:#fff} line{stroke:#ddd} polyline{fill:none;stroke-width:2.5} text{fill:#222}</style>",
        f'<rect width="{WIDTH}" height="{HEIGHT}"/>',
        f'<text x="{LEFT}" y="24" font-size="14" font-weight="600">Fill rate: the share of ordered units that were in stock</text>',
        f'<text x="{x(value_max / 2)}" y="{HEIGHT - 10}" text-anchor="middle">Average stock value, in thousands of pounds</text>']
    for fill in range(fill_min, 101, FILL_STEP):
        parts.append(f'<line x1="{x(0)}" x2="{x(value_max)}" y1="{y(fill)}" y2="{y(fill)}"/>')
        parts.append(f'<text x="{LEFT - 6}" y="{y(fill)}" dy="4" text-anchor="end">{fill} %</text>')
    for value in range(0, value_max + 1, VALUE_STEP * math.ceil(value_max / VALUE_STEP / 10)):
        parts.append(f'<text x="{x(value)}" y="{y(fill_min)}" dy="18" text-anchor="middle">{value // 1_000:,}</text>')
    for index, (policy, (title, _, colour)) in enumerate(POLICIES.items()):
        own = [point for point in points if point.policy == policy]
        line = " ".join(f"{x(point.value)},{y(point.fill)}" for point in own)
        parts.append(f'<polyline points="{line}" stroke="{colour}"/>')
        parts += [f'<circle cx="{x(point.value)}" cy="{y(point.fill)}" r="3.5" fill="{colour}"/>' for point in own]
        left, top = WIDTH - 220, HEIGHT - BOTTOM - 54 + 18 * index
        parts.append(f'<polyline points="{left},{top} {left + 24},{top}" stroke="{colour}"/>')
        parts.append(f'<text x="{left + 30}" y="{top + 4}">{title}</text>')
    return "\n".join([*parts, "</svg>"]) + "\n"


def main(path: str, svg: str) -> None:
    report = json.loads(subprocess.check_output([ESTOQUE, "simulate", "--reordering", path, "--output", "json"]))
    points = [
        Point(one["policy"], one["setting"], 100 * one["unitsSold"] / max(1, one["unitsWanted"]), one["averageStockValue"], one["orders"])
        for one in report["results"]]
    pathlib.Path(svg).write_text(draw(points), encoding="utf-8")
    print(f"{report['items']:,} items, {report['days']} days, {report['results'][0]['unitsWanted']:,} units ordered.")
    command.header("policy", "setting", "fill rate", "average stock value", "purchase lines")
    for point in points:
        title, setting, _ = POLICIES[point.policy]
        command.row(title, setting.format(point.setting), f"{point.fill:.1f} %", f"£{command.figure(point.value)}", f"{point.orders:,}")
