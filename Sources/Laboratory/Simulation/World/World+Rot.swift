import Doubles
import LedgerModel
import Node
import Replica

/// Simulates bit rot in data that was written and synced.
extension World {
    /// Corrupts one node's log, but only if a majority stays healthy, since no software could recover from more.
    func rot() {
        let sound = nodes.filter { $0.isSound && mayLose($0) }
        guard !sound.isEmpty else { return }
        let node = faults.chance.pick(sound)
        guard damage(node) else { return }
        statistics.coverage.count(FaultKind.bitRot, of: .faults)
        trace.add(now, nil, .fault(.bitRot, [node.slot]))
        fingerprint.add(node.slot)
        node.isRotten = true
        statistics.bitFlips += 1
    }

    /// Damages a node's database, but only if a majority stays healthy.
    func rotState(of node: SimulatedNode) {
        guard node.phase == .running, node.isSound, mayLose(node) else { return }
        note(.stateRot, [node.slot])
        node.isStateDamaged = true
        statistics.statesDamaged += 1
    }

    /// Lets the scrubber find a damaged database after a random delay, and again after each restart.
    func scrub(_ node: SimulatedNode) {
        guard node.isStateDamaged, node.core?.damage == nil, node.core?.isInstalling == false,
            node.chance.once(in: 5)
        else { return }
        stepCore(node, .stateDamaged("a bit has turned over"))
        remove(node.snapshotCache.removeAll(), node)
    }

    /// Flips a random bit in the written part of a node's log.
    ///
    /// The newest segment is spared unless its synced mark is certain to be durable. A power cut may lose that mark,
    /// and then a damaged last write looks like a torn one.
    private func damage(_ node: SimulatedNode) -> Bool {
        let isProven = node.phase == .down && !node.hasLostPower
        let image = node.disk.image()
        let segments = image.keys.filter { $0.hasSuffix(".segment") }.sorted()
        let log = image.keys.filter { $0.hasPrefix(node.directory.log + "/") }.sorted()
        let paths = isProven ? log : segments.dropLast()
        guard !paths.isEmpty else { return false }
        let path = faults.chance.pick(paths)
        guard let bytes = image[path], let end = bytes.lastIndex(where: { $0 != 0 }) else {
            return false
        }
        let offset = faults.chance.below(end + 1)
        node.disk.corrupt(path, at: offset, flipping: 1 << UInt8(faults.chance.below(8)))
        return true
    }
}
