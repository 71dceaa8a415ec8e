"""Barcodes and images: from a file to the ledger, to search, to a till, and out again."""
from checks import agents
from checks.asking import stocked
from checks.backup import exported, killed_later, run
from checks.http_reads import http_ask
from checks.harness import check, eventually

UPC, EAN, IMAGE = "036000291452", "5012345678900", "https://shop.example/chá.jpg"


@check
def barcodes_find_one_item_everywhere_and_survive_programs_that_do_not_know_them(cluster):
    with killed_later(cluster, ("bc1", "bc2", "bc3")) as own:
        node = own.nodes[0]
        at = ("--node", f"127.0.0.1:{node.rpc_port}")
        sku, location = stocked(node, 10)

        def imported(text, *more):
            file = node.directory / "barcodes.csv"
            file.write_text(text)
            return run(own, "import", "items", file, "--accept-refused", *more, *at)

        def item(sku):
            return run(own, "item", "get", sku, "--consistency", "linearizable", *at)["item"]

        assert "barcodes" not in item(sku) and "barcodes" not in exported(own, "items", *at)[0][0]
        imported(f"sku;barcodes;image_url\n{sku};{UPC}, {EAN};{IMAGE}\n")
        run(own, "item", "upsert", sku, "--title", "Tea", *at)
        assert (item(sku)["barcodes"], item(sku)["image"]) == ([UPC, EAN], IMAGE)
        row, = exported(own, "items", *at)[0]
        assert (row["barcodes"], row["image_url"]) == (f"{UPC} {EAN}", IMAGE)

        for more in (("--dry-run",), ()):
            told = str(imported(f"sku,title,barcodes\nmug,Mug,0{UPC}\npan,Pan,5.01235E+12\n", *more))
            assert "'BARCODE_TAKEN': 1" in told and "'MALFORMED': 1" in told, told
        assert "image" in run(own, "item", "edit", sku, "--image", "javascript:alert(1)", *at, code=2)

        with agents.agent(own, location, node.directory / location) as till:
            def found(code):
                return [one["sku"] for one in http_ask(own.nodes[1], f"/v1/items?q={code}").json["items"]], \
                    http_ask(till, f"/v1/items/{code}").json.get("sku")

            for code in (EAN, UPC, f"0{UPC}", UPC[1:]):
                eventually(lambda: found(code) == ([sku], sku), 30, f"{code} is found")
            assert found(EAN[:-1]) == ([], None) and not http_ask(till, f"/v1/items?q={EAN[:-1]}").json["items"]
            run(own, "item", "edit", sku, "--barcode", "", *at)
            run(own, "item", "upsert", "mug", "--title", "Mug", "--barcode", UPC, *at)
            eventually(lambda: found(UPC) == (["mug"], "mug") and found(EAN) == ([], None), 30, "the code has moved")
        assert run(own, "cluster", "verify", "--node", ",".join(f"127.0.0.1:{one.rpc_port}" for one in own.nodes))["isWell"]
