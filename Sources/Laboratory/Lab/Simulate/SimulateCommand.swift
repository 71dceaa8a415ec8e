import ArgumentParser
import CLIOutput

/// The `estoque simulate` command, which runs whole clusters in one thread with simulated time and seeded randomness.
struct SimulateCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "simulate",
        abstract: "Simulate clusters and stores in memory, deterministically.",
        discussion: """
            With --seed, whole nodes (consensus, log and ledger) and their clients run on a simulated network, disks \
            and clocks, with faults chosen by the seed. Invariants are checked after each step, and the clients' \
            history is checked for linearizability. The same seed always gives exactly the same run.

            With --agents, the simulation runs the ledger's rules and the store agents' logic, with tills and online \
            orders, for simulated minutes to days. Stores are cut off, killed, cloned, restored from old copies and \
            lost, and the ledger is restored from a backup. With --nodes too, they work for a minute with a faulty cluster.

            A seeded run ends with counts of the commands that were accepted and refused, and of each kind of fact, \
            refusal, opened conflict and injected fault. A run of 1000 seeds or more fails if a listed count is 0.

            With --script, scenario files drive the Raft cores one command at a time, and control every clock tick, \
            message and disk write.

            With --disconnections, the demand in an Online Retail file (doi.org/10.24432/C5BW33) is replayed on a \
            store that is offline for minutes to days, once for each strategy of sharing its stock with online sales. \
            It reports the lost sales, oversold units and cancelled orders.

            With --shelf-accuracy, the same file is replayed over ten stores with little stock, with and without \
            outages. It reports how often online stock was wrong and how many orders were lost: with default settings, \
            with small allotments, without requests, and with a sync every 15 minutes.

            With --parcels, the file's baskets are routed over ten locations with little stock. It reports their \
            parcels beside the fewest possible, and the time that routing takes in chains of up to 1000 locations.

            With --reordering, the same file is replayed on one shelf for each item, which is refilled by suggested \
            or by fixed minimums and maximums. It reports the share of demand that was served, and the stock's value.

            With --counts, ten stores lose goods unseen for a year, and count 20 items a day by rotation or by the \
            count list. It reports wrong lookups, and orders whose goods weren't found.

            Exit codes: 0 if everything passed; 1 if an invariant, an expectation or 'converge' failed, or the output \
            differs from the golden file; 2 if the arguments or a script are invalid, and nothing ran.

            Examples: estoque simulate --seed 7 --trace
                      estoque simulate --seed 1 --seeds 100 --nodes 5
                      estoque simulate --seed 1 --seeds 100 --agents
                      estoque simulate --seed 1 --agents --stores 300
                      estoque simulate --script figure-8.scenario
            """
    )

    @OptionGroup var scripts: ScriptOptions
    @OptionGroup var seeds: SeedOptions
    @OptionGroup var study: StudyOptions

    func validate() throws {
        let studies = [
            study.disconnections, study.shelfAccuracy, study.parcels, study.reordering,
            study.counts,
        ]
        .map { $0 != nil }
        let modeCount = ([scripts.isSelected, seeds.isSelected] + studies).filter { $0 }.count
        guard modeCount == 1 else {
            throw ValidationError(
                modeCount > 1
                    ? "Give only one of --script, --seed, --disconnections, --shelf-accuracy, --parcels, --reordering and --counts."
                    : "Give --seed N, --script FILE…, --disconnections FILE, --shelf-accuracy FILE, --parcels FILE, --reordering FILE or --counts FILE."
            )
        }
        if !scripts.isSelected, scripts.golden != nil || scripts.update {
            throw ValidationError("--golden and --update require --script.")
        }
        if study.output != .table, !studies.contains(true) {
            throw ValidationError(
                "--output requires --disconnections, --shelf-accuracy, --parcels, --reordering or --counts."
            )
        }
        try scripts.validateTogether()
        try seeds.validateTogether()
    }

    func run() throws {
        if scripts.isSelected {
            try ScriptMode(scripts).run()
        } else if let file = study.disconnections {
            try DisconnectionMode(study.file(at: file)).run(as: study.output)
        } else if let file = study.shelfAccuracy {
            try ShelfAccuracyMode(study.file(at: file)).run(as: study.output)
        } else if let file = study.parcels {
            try ParcelsMode(study.file(at: file)).run(as: study.output)
        } else if let file = study.reordering {
            try ReorderingMode(study.file(at: file)).run(as: study.output)
        } else if let file = study.counts {
            try CountsMode(study.file(at: file)).run(as: study.output)
        } else if seeds.agents {
            try AgentSeedRun(seeds, isTraced: scripts.trace).run()
        } else {
            try SeedRun(seeds, isTraced: scripts.trace).run()
        }
    }
}
