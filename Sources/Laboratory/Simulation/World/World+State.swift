import Ledger
import LedgerMachine
import LedgerModel
import Node
import Raft
import RaftLog
import Replica

/// Simulates a node's database: transactions that lag behind apply, checkpoints, and the log compaction that they
/// allow.
extension World {
    func sealIfDue(_ node: SimulatedNode) throws(Violation) {
        guard let entries = node.core?.unsealedEntries, node.pendingInstall == nil else { return }
        let reading = node.clock.reading(at: now)
        let isDue =
            entries >= plan.state.sealEntries
            || reading.nanoseconds(since: node.lastSeal) >= plan.state.sealAfter
        if entries > 0, isDue {
            node.lastSeal = reading
            node.core?.seal()
            try keepMilestone(node)
        }
        for sealed in node.core?.takeSealed() ?? [] { node.unwritten.append(sealed.transaction) }
        writeState(node)
        reportBacklog(node)
    }

    /// Keeps and audits a node's state if a new milestone is due, whichever node reaches it first.
    private func keepMilestone(_ node: SimulatedNode) throws(Violation) {
        guard let position = node.core?.machine.state.header.position,
            checks.milestones.isWanted(at: position), let state = node.core?.machine.state
        else { return }
        checks.milestones.keep(state)
        try checks.audit(state, of: node)
    }

    private func writeState(_ node: SimulatedNode) {
        guard !node.isStateWriting, !node.isStateStuck, !node.unwritten.isEmpty else { return }
        node.isStateWriting = true
        let span = node.chance.span(in: plan.state.write) + node.stateDelay
        schedule(.stateWrite(node.life), after: span)
    }

    /// Notifies the core, at a tick, when the database's disk becomes blocked or unblocked.
    func watchState(_ node: SimulatedNode) {
        guard node.isStateStuck != node.isReportedStuck else { return }
        node.isReportedStuck.toggle()
        stepCore(node, .diskBlocked(node.isReportedStuck))
        writeState(node)
    }

    /// Completes a database write, which a power cut can still lose until the next checkpoint.
    func stateWritten(_ life: Life) {
        guard let node = node(life) else { return }
        // Up to four waiting transactions are written together.
        let count = min(node.unwritten.count, node.chance.number(in: 1...4))
        node.stored.append(contentsOf: node.unwritten.prefix(count))
        node.unwritten.removeFirst(count)
        node.isStateWriting = false
        writeState(node)
        let wasPaused = node.core?.isApplyPaused
        reportBacklog(node)
        if node.core?.isApplyPaused != wasPaused { scheduleTurn(node) }
    }

    func checkpointed(_ life: Life) {
        guard let node = node(life) else { return }
        node.stored.removeFirst(node.stored.count - 1)
        compactLog(node)
        schedule(.checkpoint(life), after: node.chance.span(about: plan.state.checkpointEvery))
    }

    private func reportBacklog(_ node: SimulatedNode) {
        guard let applied = node.core?.appliedIndex else { return }
        let stored = node.stored.last?.position.rawValue ?? 0
        let backlog = Int(applied.rawValue - min(stored, applied.rawValue))
        let reading = node.clock.reading(at: now)
        node.core?.step(.backlog(backlog), now: reading)
    }

    /// Compacts the entries that neither this node nor a live peer needs, and more if the log exceeds its size limit.
    private func compactLog(_ node: SimulatedNode) {
        guard let compaction = plan.compaction, let log = node.log, node.pendingInstall == nil,
            let checkpoint = node.stored.first, checkpoint.position > Position(0),
            let extents = try? log.reader.extents()
        else { return }
        let allowed = LogIndex(checkpoint.position.rawValue)
        let needed = [allowed, node.core?.neededByPeers, node.snapshotCache.floor].compactMap { $0 }
        let wanted = LogCompaction(
            wanted: needed.min() ?? allowed,
            allowed: allowed,
            retainedBytes: compaction.retainedBytes,
            bytesMax: compaction.bytesMax
        )
        guard let index = wanted.index(for: extents) else { return }
        node.commands.append(.compact(through: index))
        writeLog(node)
    }
}
