import Ledger
import LedgerModel

/// A ledger after a number of random requests, which are the same for the same seed.
struct RandomHistory {
    var scene = Scene()
    let entries: [LedgerEntry]

    init(seed: UInt64, steps: Int) throws {
        var trial = LedgerTrial(seed: seed, retires: false)
        try trial.run(requests: steps)
        (scene.state, entries) = (trial.state, trial.entries)
    }

    var requests: [Request] {
        entries.compactMap {
            if case .request(let request, _) = $0.content { request } else { nil }
        }
    }
}
