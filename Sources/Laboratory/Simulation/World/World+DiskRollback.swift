import Doubles
import Ledger
import LedgerModel
import Node
import Raft
import Replica

/// A copy of a machine's disk, with the checks' record of the node at that moment.
struct DiskImage {
    let image: [String: [UInt8]]
    let record: NodeRecord
    let point: PersistedPoint
    let base: Position
    let marks: DiskWatermarks
    let status: Status
}

/// Simulates disk rollbacks, and the watermarks with which peers detect them (rule 27).
extension World {
    func captureDiskImage(of node: SimulatedNode) {
        guard node.copy == nil, node.isSound, let status = node.core?.raftStatus,
            status.configuration.configuration.voters.count > 2, let point = node.stored.last
        else { return }
        node.copy = DiskImage(
            image: node.disk.image(),
            record: node.record,
            point: point,
            base: node.base,
            marks: node.savedMarks,
            status: status
        )
    }

    /// Rolls a node's disk back to its image, at a random time after every peer has seen the node advance beyond it.
    ///
    /// A rollback that loses nothing that a peer has seen can't be detected.
    func rollBackDiskIfDue(_ node: SimulatedNode) {
        guard stage == .breaking, let copy = node.copy, node.chance.once(in: 20), node.isSound,
            mayLose(node), humans.pending == nil
        else { return }
        let configurations = configurationsInForce + [copy.status.configuration.configuration]
        let neighbours = nodes.filter { other in
            other !== node && other.phase != .lost
                && configurations.contains { $0.isMember(other.id) }
        }
        let last = max(copy.status.last.index, copy.record.durable.log.lastIndex)
        let isKnown = neighbours.allSatisfy {
            copy.marks.hasRolledBack($0.savedMarks[node.id], of: node.id, last: last)
        }
        guard isKnown else { return }
        note(.rewind, [node.slot])
        statistics.rewinds += 1
        crash(node, .kill)
        node.forgotten = node.record.durable.log
        node.disk = FaultyFileSystem(image: copy.image)
        (node.record, node.savedMarks, node.base) = (copy.record, copy.marks, copy.base)
        (node.restartPoint, node.stored) = (copy.point, [copy.point])
        node.copy = nil
    }

    func countStart(of node: SimulatedNode) {
        node.savedMarks.countStart(of: node.id, startNonce: UInt64(node.starts))
        node.marks = node.savedMarks
    }

    /// Saves a node's watermarks, and sends them to each reachable member that doesn't remember higher ones.
    func shareWatermarks(_ node: SimulatedNode) {
        guard plan.faults.contains(.rewind),
            now > node.marksSavedAt.advanced(by: DiskWatermarks.interval),
            let status = node.core?.raftStatus
        else { return }
        node.marksSavedAt = now
        node.marks.advance(status, peers: node.core?.peerStatuses ?? [])
        node.savedMarks = node.marks
        for other in members
        where other.phase == .running && network.isOpen(from: node.slot, to: other.slot) {
            guard
                !node.marks.hasRolledBack(
                    other.marks[node.id],
                    of: node.id,
                    last: status.last.index
                )
            else { continue }
            other.marks[node.id].advance(to: node.marks[node.id])
        }
    }

    /// Compares watermarks as a connection's handshake does, and returns false if the node halted because of a
    /// rollback.
    func remind(_ node: SimulatedNode, by sender: SimulatedNode) throws(Violation) -> Bool {
        guard plan.faults.contains(.rewind), haltsOnDiskRollback,
            let last = node.core?.raftStatus.last,
            node.marks.hasRolledBack(sender.marks[node.id], of: node.id, last: last.index)
        else { return true }
        try halted(node, .wentBackInTime("\(sender.id) remembers more"))
        node.phase = .lost
        return false
    }
}
