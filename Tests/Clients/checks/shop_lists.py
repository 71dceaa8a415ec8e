"""Shops' own lists are imported with the options that say which stores they are for."""
from checks.asking import level, new_location, stocked
from checks.backup import run
from checks.harness import check


@check
def lists_for_one_store_and_with_a_column_for_each_store_are_booked(cluster):
    node = cluster.nodes[0]
    at = ("--node", f"127.0.0.1:{node.rpc_port}")
    sku, first = stocked(node, 0)
    second = new_location(node)
    file = node.directory / "list.csv"
    file.write_text(f"sku,{first},{second}\n{sku},5,-2\nTotal,5,-2\n")
    run(cluster, "import", "stock", file, "--per-store", "opening", *at)
    file.write_text(f"sku,receive,document\n{sku},3,NF 881\n")
    run(cluster, "import", "stock", file, "--at", second, *at)
    assert [level(node, sku, location).on_hand for location in (first, second)] == [5, 1]
