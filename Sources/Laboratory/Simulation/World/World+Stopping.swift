import Doubles
import Ledger
import LedgerModel
import Raft
import RaftLog
import Replica

/// The graceful shutdown of a node.
extension World {
    /// Stops a random node gracefully, after writing everything that is queued for its log and its database.
    func stopInOrder() {
        let running = nodes.filter { $0.phase == .running }
        guard !running.isEmpty else { return }
        let node = faults.chance.pick(running)
        statistics.coverage.count(FaultKind.stop, of: .faults)
        trace.add(now, nil, .fault(.stop, [node.slot]))
        fingerprint.add(node.slot)
        node.core?.seal()
        let sealed = node.core?.takeSealed() ?? []
        guard node.pendingInstall == nil, finishLog(node) else {
            crash(node, node.disk.hasLostPower ? .powerCut : .kill)
            return
        }
        statistics.stops += 1
        node.stored += node.unwritten + sealed.map(\.transaction)
        crash(node, .kill)
    }

    /// Writes the queued batches and closes the log, and returns false if that fails.
    private func finishLog(_ node: SimulatedNode) -> Bool {
        guard let log = node.log else { return false }
        do throws(LogError) {
            while node.nextCommand < node.commands.count {
                guard case .persist = node.commands[node.nextCommand] else {
                    node.nextCommand += 1
                    continue
                }
                node.nextCommand = try log.appendGroup(
                    of: node.commands,
                    startingAt: node.nextCommand
                )
            }
            try log.close()
        } catch {
            return false
        }
        checks.durable(through: log.durableTicket, on: node)
        return true
    }
}
