"""Rule 27: a node whose disk has gone back in time takes no part in forgetting what it had acknowledged."""
import os
import random
import shutil
import time

from checks.asking import ask, level, line, stocked
from checks.backup import kill, killed_later, run
from checks.harness import check, eventually

ROUNDS = int(os.environ.get("CLIENTS_REWINDS", 2))


def story(cluster, seed, size):
    """A bare majority sells; then one of it comes back from an older copy, and makes a majority with those who were away."""
    chance = random.Random(seed)
    with killed_later(cluster, [f"w{seed}-{size}-{number}" for number in range(size)]) as own:
        sku, location = stocked(own.nodes[0], 1_000)
        rewound, *others = chance.sample(own.nodes, size)
        away, knowing = others[:size // 2], others[size // 2:]
        data = rewound.directory / rewound.name
        sold = 0

        def sell(count):
            nonlocal sold
            for _ in range(count):
                ask(rewound, "Sell", lines=[line(sku, location, 1)])
                sold += 1

        def start(*nodes):
            for node in nodes:
                node.start(own.binary, own.members)

        sell(chance.randrange(20))
        rewound.stop()
        shutil.copytree(data, f"{data}-copy")
        # Either is enough for the others to know: a start, or one more entry.
        if seed % 2:
            kill(rewound)
            start(rewound)
            own.wait_ready(rewound, 30)
        else:
            rewound.resume()
            sell(chance.randrange(1, 20))
        # Marks are told twice a second, and saved as often.
        time.sleep(3)
        for node in away:
            kill(node)
        sell(50)
        for node in (rewound, *knowing):
            kill(node)
        shutil.rmtree(data)
        shutil.move(f"{data}-copy", data)

        start(rewound, *away)
        assert rewound.process.wait(timeout=30) == 70, rewound.log
        assert f"estoque cluster replace {rewound.name}" in rewound.log, rewound.log
        start(*knowing)
        for node in others:
            own.wait_ready(node, 30)
        own.nodes.remove(rewound)
        with own.joiner(f"{rewound.name}-new") as new:
            eventually(lambda: "node started" in new.log, 30, "the new node runs")
            run(own, "cluster", "replace", rewound.name, f"{new.name}=127.0.0.1:{new.peer_port}",
                "--node", f"127.0.0.1:{away[0].rpc_port}", "--timeout", "40s")
            assert level(away[0], sku, location).on_hand == 1_000 - sold


@check
def a_node_that_went_back_in_time_halts_and_no_sale_is_lost(cluster):
    for seed in range(ROUNDS):
        story(cluster, seed, 5 if seed % 4 in (1, 2) else 3)
