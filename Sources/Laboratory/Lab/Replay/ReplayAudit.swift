import CLI
import ImportExport
import Ledger
import LedgerClient
import ProcessSupport
import SystemPackage

/// Checks after a replay that nothing is left reserved and that all nodes agree.
struct ReplayAudit: Sendable {
    let client: EstoqueClient
    let probe: ClusterProbe

    private static let readsInFlightMax = 64

    /// Reads the final stock levels, returns any problems, and writes the levels to the file `totals` if one is given.
    func check(
        _ skus: [SKU],
        _ tally: ReplayTally,
        totals: String?
    ) async throws -> (levels: Int, problems: [String]) {
        var problems: [String] = []
        if tally.failures > 0 {
            problems.append(
                "\(tally.failures) commands failed; the first failure was: \(tally.firstFailure ?? "?")"
            )
        }
        let levels = try await levels(of: skus)
        if let reserved = levels.first(where: { $0.level.reserved != 0 }) {
            problems.append("\(reserved.sku) at \(reserved.location) is still reserved")
        }
        if let leader = await probe.leader() {
            problems += try await DigestComparison.take(
                probe,
                startingWith: leader.node,
                within: .seconds(60)
            ).problems
        } else {
            problems.append("no node is the leader")
        }
        if let totals { try write(levels, to: totals) }
        return (levels.count, problems)
    }

    /// Reads the levels linearizably, so that they include every acknowledged command.
    private func levels(of skus: [SKU]) async throws -> [LevelView] {
        var levels: [LevelView] = []
        for skus in skus.chunks(of: Self.readsInFlightMax) {
            levels += try await withThrowingTaskGroup(of: [LevelView].self) { group in
                for sku in skus {
                    group.addTask {
                        try await client.item(sku, .linearizable, timeout: .seconds(30)).value
                            .levels
                    }
                }
                return try await group.reduce(into: []) { $0 += $1 }
            }
        }
        return levels.sorted { ($0.sku, $0.location) < ($1.sku, $1.location) }
    }

    private func write(_ levels: [LevelView], to path: String) throws {
        var text = "sku,location,on_hand,reserved\n"
        for view in levels {
            text +=
                "\(RejectSink.quoted(view.sku.text)),\(RejectSink.quoted(view.location.text)),"
                + "\(view.level.onHand),\(view.level.reserved)\n"
        }
        do {
            let file = try FileDescriptor.open(
                FilePath(path),
                .writeOnly,
                options: [.create, .truncate],
                permissions: [.ownerReadWrite, .groupRead, .otherRead]
            )
            try file.closeAfter { _ = try file.writeAll(text.utf8) }
        } catch {
            throw CommandFailure("cannot write \(path): \(error)")
        }
    }
}
