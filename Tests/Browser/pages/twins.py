"""The rules that Swift has too, tested by the examples that TwinTests uses."""
import json
import pathlib

from checks.harness import check

EXAMPLES = pathlib.Path(__file__).parents[2] / "Twins" / "examples.json"


@check
def the_pages_compute_as_their_twins_in_swift_do(shop):
    examples = json.loads(EXAMPLES.read_text())
    with shop.visitor() as visitor:
        computed = visitor.go("/").evaluate("""async ({ lineTotals, allowances, currenciesByDecimals, suggestions }) => {
          const { allowanceOf, lineTotal } = await import("/assets/shared/measure.js");
          const { decimalsOf } = await import("/assets/shared/text.js");
          const { draftsOf } = await import("/assets/office/refills.js");
          const currencies = currenciesByDecimals.join(" ").split(" ").filter(Boolean);
          return {
            lineTotals: lineTotals.map((one) => ({ ...one, total: lineTotal(one.price, one.quantity, one) })),
            allowances: allowances.map((one) => ({ ...one, allowance: allowanceOf(one.ordered, one) })),
            currenciesByDecimals: [0, 1, 2, 3, 4].map((decimals) => currencies.filter((one) => decimalsOf(one) === decimals).join(" ")),
            drafts: draftsOf(suggestions, () => true),
          };
        }""", examples)
    for rule, results in computed.items():
        assert results == examples[rule], rule
