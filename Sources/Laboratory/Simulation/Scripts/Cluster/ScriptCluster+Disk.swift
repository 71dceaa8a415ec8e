import Raft

extension ScriptCluster {
    /// Performs a step that concerns disks, state machines, crashes or restarts.
    mutating func performOnDisk(_ step: ScriptStep) throws(ScriptFault) {
        switch step {
        case .mode(let mode, let isManual, let nodes):
            for slot in try slots(nodes) { set(mode, isManual: isManual, slot) }
        case .persist(let nodes, let limit):
            for slot in try slots(nodes) { move(slot) { $0.persist(limit, &$1) } }
        case .persistFail(let nodes):
            for slot in try slots(nodes) { move(slot) { $0.failPersist(&$1) } }
        case .apply(let nodes, let index):
            for slot in try slots(nodes) { move(slot) { $0.apply(index, &$1) } }
        case .crash(let nodes):
            for slot in try slots(nodes) { crash(slot) }
        case .restart(let nodes, let index):
            for slot in try slots(nodes) { try restart(slot, applied: index) }
        case .compact(let nodes, let index):
            for slot in try slots(nodes) { move(slot) { $0.compact(through: index, &$1) } }
        default:
            throw ScriptFault("not a disk command")
        }
    }

    /// Switches persisting or applying between manual and automatic, and runs the waiting work when it becomes
    /// automatic.
    private mutating func set(_ mode: ScriptMode, isManual: Bool, _ slot: Int) {
        move(slot) { node, report in
            switch mode {
            case .persist:
                node.isPersistManual = isManual
                if !isManual { node.persist(.max, &report) }
            case .apply:
                node.isApplyManual = isManual
                if !isManual { node.apply(nil, &report) }
            }
        }
    }
}
