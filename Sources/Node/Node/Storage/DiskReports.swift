import NIOCore
import Raft
import RaftLog
import Replica
import Synchronization

/// Delivers reports from the disk threads to the node's loop, and buffers them until the loop exists.
final class DiskReports: Sendable {
    private enum Target {
        case waiting([@Sendable (NodeLoop) -> Void])
        case connected(NIOLoopBound<NodeLoop>, any EventLoop)
    }

    private let target = Mutex(Target.waiting([]))

    func connect(_ loop: NIOLoopBound<NodeLoop>, on eventLoop: any EventLoop) {
        let early = target.withLock { target -> [@Sendable (NodeLoop) -> Void] in
            guard case .waiting(let early) = target else { return [] }
            target = .connected(loop, eventLoop)
            return early
        }
        for report in early {
            eventLoop.execute { report(loop.value) }
        }
    }

    func send(_ report: @escaping @Sendable (NodeLoop) -> Void) {
        target.withLock { target in
            switch target {
            case .waiting(let early):
                target = .waiting(early + [report])
            case .connected(let loop, let eventLoop):
                eventLoop.execute { report(loop.value) }
            }
        }
    }

    func log(_ event: LogEvent) {
        switch event {
        case .durable(let ticket):
            send { $0.logDriver.logBecameDurable(ticket) }
        case .failed(let error, let ticket):
            send { $0.logDriver.logFailed(ticket ?? .zero, error) }
        case .waitingForSpace(let error):
            send { $0.logDriver.logWaitsForSpace(error.description) }
        case .compacted(let position):
            send { loop in
                // Clear the flag here too: the compaction may have been waiting for space, and no write may follow it.
                loop.health.isLogFull = false
                loop.step(.compacted(through: position.index))
            }
        case .purged(let index):
            send { $0.purge.logPurged(through: index) }
        case .reset:
            break
        }
    }
}
