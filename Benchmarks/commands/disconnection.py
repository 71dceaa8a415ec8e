"""What it costs a store and its digital channel that the store is cut off, on real demand.

Plays the Online Retail data set with `estoque simulate --disconnections`, prints the table of disconnection.md, and draws
its diagram.
"""

import json
import pathlib
import subprocess

import command
from local_cluster import ESTOQUE

NAMES = {
    "sharedPool": ("shared pool, unprotected", "#b3261e"),
    "safetyStock": ("safety stock of a fifth", "#b26a00"),
    "allotments": ("allotments", "#0b6e4f"),
    "allotmentsOverdrawn": ("allotments, overdrawn", "#2f5d9b"),
}
TICKS = ["5 min", "30 min", "2 h", "8 h", "1 day", "2 days", "4 days", "7 days"]
WIDTH, HEIGHT, LEFT, TOP = 420, 300, 56, 44


def curves(results, value):
    """The values of each strategy, by length of disconnection, and those of never being cut off."""
    lines = {}
    for name in NAMES:
        rows = [row for row in results if row["strategy"] == name]
        rows.sort(key=lambda row: row["cutOffSeconds"])
        lines[name] = [value(row, rows[0]) for row in rows[1:]]
    return lines


def lost_more(row, never):
    """Units that weren't sold, in percent of those wanted, more than without any disconnection."""
    sold = row["unitsSoldAtStore"] + row["unitsSoldOnline"]
    before = never["unitsSoldAtStore"] + never["unitsSoldOnline"]
    return 100 * (before - sold) / row["unitsWanted"]


def cancelled(row, _never):
    """Online orders that had been confirmed and had to be cancelled, in percent."""
    return 100 * row["ordersCancelled"] / row["orders"]


def panel(title, lines, x):
    """One diagram."""
    low = min(0, min(min(line) for line in lines.values()))
    high = max(0.5, *(max(line) for line in lines.values()))
    step = next(s for s in (0.5, 1, 2, 4, 5, 10) if (high - low) / s <= 7)
    low, high = step * (low // step), step * -(-high // step)
    plot_w, plot_h = WIDTH - LEFT - 16, HEIGHT - TOP - 56

    def at(index, value):
        return (
            x + LEFT + plot_w * index / (len(TICKS) - 1),
            TOP + plot_h * (1 - (value - low) / (high - low)),
        )

    parts = [f'<text x="{x + LEFT}" y="24" class="title">{title}</text>']
    value = low
    while value <= high + step / 2:
        y = at(0, value)[1]
        parts.append(f'<line x1="{x + LEFT}" x2="{x + WIDTH - 16}" y1="{y:.1f}" y2="{y:.1f}"/>')
        parts.append(f'<text x="{x + LEFT - 6}" y="{y + 4:.1f}" text-anchor="end">{value:g} %</text>')
        value += step
    for index, tick in enumerate(TICKS):
        tx, _ = at(index, low)
        ty = HEIGHT - 40
        parts.append(
            f'<text x="{tx:.1f}" y="{ty}" text-anchor="end" '
            f'transform="rotate(-40 {tx:.1f} {ty})">{tick}</text>'
        )
    for name, line in lines.items():
        points = " ".join("{:.1f},{:.1f}".format(*at(i, v)) for i, v in enumerate(line))
        parts.append(f'<polyline points="{points}" stroke="{NAMES[name][1]}"/>')
    return parts


def draw(results):
    """Both diagrams with their legend, as SVG."""
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {2 * WIDTH} {HEIGHT + 34}" '
        'font-family="system-ui, sans-serif" font-size="11">',
        "<style>rect{fill:#fff} line{stroke:#ddd} polyline{fill:none;stroke-width:2.5}"
        " text{fill:#222} .title{font-size:13px;font-weight:600}</style>",
        f'<rect width="{2 * WIDTH}" height="{HEIGHT + 34}"/>',
    ]
    parts += panel("Units not sold for being cut off", curves(results, lost_more), 0)
    parts += panel("Confirmed orders cancelled", curves(results, cancelled), WIDTH)
    for index, (name, colour) in enumerate(NAMES.values()):
        x = LEFT + index * 190
        y = HEIGHT + 16
        parts.append(
            f'<polyline points="{x},{y} {x + 24},{y}" stroke="{colour}"/>'
            f'<text x="{x + 30}" y="{y + 4}">{name}</text>'
        )
    return "\n".join(parts + ["</svg>"]) + "\n"


def main(path, svg):
    words = [ESTOQUE, "simulate", "--disconnections", path, "--output", "json"]
    results = json.loads(subprocess.check_output(words))["results"]
    pathlib.Path(svg).write_text(draw(results), encoding="utf-8")
    orders, units = curves(results, cancelled), curves(results, lost_more)
    command.header("cut off for", *(title for title, _ in NAMES.values()))
    for index, tick in enumerate(TICKS):
        command.row(tick, *(f"{orders[name][index]:.2f} % · {units[name][index]:.2f} %" for name in NAMES))
