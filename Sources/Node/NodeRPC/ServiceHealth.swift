package import GRPCWire
import LedgerAPI
package import NIOCore
package import NodeInterface
import Synchronization

/// Keeps what `grpc.health.v1.Health` says of each service true.
///
/// - The services that change something serve while writes can be served from here.
/// - Those that read serve once the node has a state to show; so does the server as a whole, the empty name.
/// - The cluster's service, reflection and the health service itself answer for as long as the process does.
package final class ServiceHealth: Sendable {
    private let node: any LedgerNode
    private let needsLeader: Bool
    let health = GRPCHealthService(.notServing)
    /// When the node last knew a leader.
    private let ledAt = Mutex(NIODeadline.uptimeNanoseconds(0))
    private let writing: Set<String>
    private let reading: Set<String>

    /// Requests wait so long for a leader, so that an election is no reason to go elsewhere.
    private static let electionGracePeriod = TimeAmount.seconds(2)

    /// The health of a node's services; a store's agent sells without a leader.
    package init(of node: any LedgerNode, needsLeader: Bool = true) {
        self.node = node
        self.needsLeader = needsLeader
        reading = Self.services(of: [ServicePath.getItem, ServicePath.listHistory])
        // The books are there to be read, though their retention is set through them.
        writing = Self.services(of: CommandMethod.allCases.map(\.path)).subtracting(reading)
    }

    private static func services(of paths: [String]) -> Set<String> {
        Set(paths.compactMap { $0.split(separator: "/").first.map(String.init) })
    }

    /// Adds the health service to a router that has all others but reflection, which lists this one, and begins to
    /// keep it true.
    package func register(in router: inout GRPCRouter, on eventLoop: any EventLoop) {
        health.register(in: &router)
        let names = router.serviceNames + GRPCReflectionService.serviceNames
        for name in names where !writing.contains(name) && !reading.contains(name) {
            health.set(.serving, for: name)
        }
        refresh(now: .now())
        eventLoop.scheduleRepeatedTask(
            initialDelay: .milliseconds(100),
            delay: .milliseconds(100)
        ) { [weak self] task in
            guard let self else { return task.cancel() }
            refresh(now: .now())
        }
    }

    func refresh(now: NIODeadline) {
        let status = node.status
        let isLed = ledAt.withLock { ledAt in
            if status.leader != nil { ledAt = max(ledAt, now) }
            return !needsLeader || now - ledAt < Self.electionGracePeriod
        }
        let reads = status.isReady ? GRPCHealthService.ServingStatus.serving : .notServing
        let writes = status.writeRefusal == nil && isLed ? reads : .notServing
        health.set(reads)
        for name in reading { health.set(reads, for: name) }
        for name in writing { health.set(writes, for: name) }
    }

    /// Says of every service that it serves no more, for good: the first step of a stop.
    package func shutDown() { health.shutDown() }
}
