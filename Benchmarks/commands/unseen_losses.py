"""Wrong lookups and orders that aren't found, for each way of choosing what to count, on real demand.

Plays the Online Retail data set with `estoque simulate --counts`, prints the table of shelf-accuracy.md, and draws its chart.
"""

import json
import pathlib
import subprocess
from typing import Any

import command
from local_cluster import ESTOQUE

POLICIES = {
    "noCounts": ("no counts", "#8a8a8a"),
    "rotation": ("fixed rotation", "#b26a00"),
    "byValue": ("rotation by value", "#2f5d9b"),
    "byRootOfValue": ("rotation by its square root", "#7fa3d4"),
    "list": ("count list", "#0b6e4f"),
}
FIGURES = [("Wrong lookups", "wrongLookups", "lookups"), ("Orders that weren't found", "ordersNotFound", "orders")]
RATES = {50: "half the losses", 100: "published losses", 200: "twice the losses"}
PANEL, HEIGHT, MARGIN, TOP, BOTTOM, BAR = 450, 380, 20, 60, 70, 26

Result = dict[str, Any]


def percent(result: Result, part: str, whole: str) -> float:
    return float(100 * result[part] / max(1, result[whole]))


def draw(results: list[Result]) -> str:
    """Returns the chart as SVG, with one panel of bars for each figure."""
    width, base = len(FIGURES) * PANEL + MARGIN, HEIGHT - BOTTOM
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {HEIGHT}" font-family="system-ui, sans-serif" font-size="12">',
        f'<rect width="{width}" height="{HEIGHT}" fill="#fff"/>']
    for panel, (title, part, whole) in enumerate(FIGURES):
        left = MARGIN + panel * PANEL
        scale = (base - TOP) / max(1e-9, *(percent(result, part, whole) for result in results))
        parts.append(f'<text x="{left}" y="26" font-size="14" font-weight="600">{title}, in percent</text>')
        for group, (rate, name) in enumerate(RATES.items()):
            start = left + group * (len(POLICIES) * BAR + 12)
            parts.append(f'<text x="{start + len(POLICIES) * BAR / 2}" y="{base + 18}" text-anchor="middle">{name}</text>')
            for index, result in enumerate(one for one in results if one["lossRate"] == rate):
                value, x = percent(result, part, whole), start + index * BAR
                top, colour = base - value * scale, POLICIES[result["policy"]][1]
                parts.append(f'<rect x="{x}" y="{top:.1f}" width="{BAR - 2}" height="{base - top:.1f}" fill="{colour}"/>')
                parts.append(f'<text x="{x + BAR / 2 - 1}" y="{top - 4:.1f}" text-anchor="middle" font-size="10">{value:.1f}</text>')
    x = MARGIN
    for title, colour in POLICIES.values():
        parts.append(f'<rect x="{x}" y="{HEIGHT - 28}" width="12" height="12" fill="{colour}"/>')
        parts.append(f'<text x="{x + 17}" y="{HEIGHT - 18}">{title}</text>')
        x += 45 + 7 * len(title)
    return "\n".join([*parts, "</svg>"]) + "\n"


def main(path: str, svg: str) -> None:
    report = json.loads(subprocess.check_output([ESTOQUE, "simulate", "--counts", path, "--output", "json"]))
    results = report["results"]
    pathlib.Path(svg).write_text(draw(results), encoding="utf-8")
    print(f"{report['days']} trading days; over all seeds, {results[0]['lookups']:,} lookups and {results[0]['orders']:,} orders.")
    command.header("losses", "policy", "wrong lookups", "orders not found", "wrong records", "wrong random counts", "lost, of sales")
    for result in results:
        shares = [percent(result, *pair) for pair in (
            ("wrongLookups", "lookups"), ("ordersNotFound", "orders"), ("wrongRecords", "records"),
            ("wrongRandomCounts", "randomCounts"), ("lostValue", "soldValue"))]
        command.row(f"{result['lossRate'] / 100:g} ×", POLICIES[result["policy"]][0], *(f"{share:.2f} %" for share in shares))
