package import GRPCWire
import LedgerAPI
package import NIOCore
package import NodeInterface
import Synchronization

/// Keeps the status of each service in `grpc.health.v1.Health` up to date.
/// - Services that write are `SERVING` while this node can accept writes.
/// - Services that read, and the whole server (the empty name), are `SERVING` once the node is ready for reads.
/// - The cluster, reflection and health services are `SERVING` for as long as the process runs.
package final class ServiceHealth: Sendable {
    private let node: any LedgerNode
    private let needsLeader: Bool
    let health = GRPCHealthService(.notServing)
    /// The last time at which the node knew a leader.
    private let ledAt = Mutex(NIODeadline.uptimeNanoseconds(0))
    private let writing: Set<String>
    private let reading: Set<String>

    /// Write services stay `SERVING` for this long without a leader, because requests wait as long for an election.
    private static let electionGracePeriod = TimeAmount.seconds(2)

    /// Tracks a node's health; `needsLeader` is false for a store's agent, which sells without a leader.
    package init(of node: any LedgerNode, needsLeader: Bool = true) {
        self.node = node
        self.needsLeader = needsLeader
        reading = Self.services(of: [ServicePath.getItem, ServicePath.listHistory])
        // The query service counts as a read service, even though it has the command that sets retention.
        writing = Self.services(of: CommandMethod.allCases.map(\.path)).subtracting(reading)
    }

    private static func services(of paths: [String]) -> Set<String> {
        Set(paths.compactMap { $0.split(separator: "/").first.map(String.init) })
    }

    /// Adds the health service to a router, and starts updating it periodically.
    ///
    /// Call this after all other services are registered, but before reflection, which lists the health service.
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

    /// Marks every service as permanently `NOT_SERVING`, as the first step of a shutdown.
    package func shutDown() { health.shutDown() }
}
