import Histories
import Ledger
import LedgerAPI
import LedgerClient

/// Performs the load's reads over gRPC.
enum GRPCRead {
    /// The timeout for a read.
    ///
    /// It is long enough that a paused node may resume and still answer.
    static let timeout = Duration.seconds(2)

    /// Reads from one node.
    ///
    /// Returns nil if the node doesn't answer, or can't meet the consistency level.
    static func read(
        _ node: Cluster.Node,
        of cluster: Cluster,
        _ subject: ReadSubject,
        _ promise: ReadPromise
    ) async -> ReadReport? {
        guard let client = try? cluster.client(of: node) else { return nil }
        do throws(EstoqueError) {
            return try await read(client, subject, ReadConsistency(promise))
        } catch {
            // "Not found" is a valid result too, but an error carries no position.
            guard error.code == .notFound, let value = subject.nothing else { return nil }
            return ReadReport(value: value, position: nil, claimedStaleness: nil)
        }
    }

    private static func read(
        _ client: EstoqueClient,
        _ subject: ReadSubject,
        _ consistency: ReadConsistency
    ) async throws(EstoqueError) -> ReadReport {
        switch subject {
        case .level(let sku, let location):
            let result = try await client.stockLevel(
                sku,
                at: location,
                consistency,
                timeout: timeout
            )
            return ReadReport(result) { .level($0.level) }
        case .item(let sku):
            let result = try await client.item(sku, consistency, timeout: timeout)
            return ReadReport(result) { .item($0.item, levels: $0.levels) }
        case .location(let id):
            let result = try await client.location(id, consistency, timeout: timeout)
            return ReadReport(result) { .location($0) }
        case .reservation(let id):
            let result = try await client.reservation(id, consistency, timeout: timeout)
            return ReadReport(result) { .reservation($0) }
        case .availability(let skus, let location):
            let result = try await client.availability(
                skus,
                at: location,
                consistency,
                timeout: timeout
            )
            return ReadReport(result) { .availability($0.map(AvailabilityReport.init)) }
        }
    }
}

extension ReadSubject {
    /// The value that stands for "not found", or nil if this kind of read never fails that way.
    fileprivate var nothing: ReadValue? {
        switch self {
        case .level: .level(nil)
        case .item: .item(nil, levels: [])
        case .location: .location(nil)
        case .reservation: .reservation(nil)
        case .availability: nil
        }
    }
}

extension ReadReport {
    fileprivate init<Value>(_ result: ReadResult<Value>, _ value: (Value) -> ReadValue) {
        let staleness = result.staleness?.components
        self.init(
            value: value(result.value),
            position: result.position,
            claimedStaleness: staleness.map { seconds, attoseconds in
                UInt64(seconds) * 1_000_000_000 + UInt64(attoseconds / 1_000_000_000)
            }
        )
    }
}

extension ReadConsistency {
    fileprivate init(_ promise: ReadPromise) {
        self =
            switch promise {
            case .stale: .stale
            case .bounded(let staleness): .bounded(maxStaleness: .nanoseconds(Int64(staleness)))
            case .session(let position): .session(minPosition: position)
            case .linearizable: .linearizable
            }
    }
}

extension AvailabilityReport {
    fileprivate init(_ reported: ItemAvailability) {
        let status: Status =
            switch reported.status {
            case .inStock: .inStock
            case .lowStock: .lowStock
            case .outOfStock: .outOfStock
            case .backorder: .backorder
            case .unknownItem: .unknownItem
            }
        self.init(
            sku: reported.sku,
            status: status,
            available: reported.available,
            price: reported.price,
            version: reported.version
        )
    }
}
