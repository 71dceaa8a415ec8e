import ArgumentParser
import LedgerClient

/// How the benchmark sends reservations to the cluster.
enum BenchMode: String, CaseIterable, Codable, ExpressibleByArgument, Sendable {
    /// One call for each reservation.
    case unary
    /// Shared streams, which send concurrent reservations in one message.
    case session
    /// Calls that each carry many reservations.
    case batch
}

/// The parameters of a benchmark's load.
struct BenchPlan: Equatable, Sendable {
    var mode = BenchMode.unary
    /// The number of clients, each of which has one call in flight.
    var clients = 64
    /// The number of reservations in a call, which is 1 except in mode `batch`.
    var batch = 1
    var isHot = false
    var skus = 1_000
    var locations = 10
    /// The number of idle store agents that stay connected during the run.
    var stores = 0
    var duration = Duration.seconds(5)
    /// The maximum reservations per second for all clients together, or nil for no limit.
    var rate: Int?
    /// The time before the measurement starts.
    var warmUp = Duration.seconds(1)
    /// The number of HTTP/2 connections to each node that gets load.
    var connections = 1
    /// Whether all nodes get load, rather than only the leader.
    var isSpread = false

    /// The number of reservations in flight at once.
    var width: Int { clients * batch }

    /// The minimum time between two calls of one client, which enforces `rate`.
    var sendInterval: Duration { rate.map { .seconds(width) / $0 } ?? .zero }

    /// The allowed range of each parameter.
    enum Bounds {
        static let nodes = 1...5
        static let clients = 1...10_000
        static let batch = 1...8_192
        /// The limit keeps the commands in flight within the capacity of a node's queue.
        static let width = 1...262_144
        static let skus = 1...100_000
        static let locations = 1...1_000
        static let levels = 1...200_000
        /// A node accepts 4,096 connections by default.
        static let connections = 1...4_000
        static let rate = 1...1_000_000
        /// Each agent costs this process a thread, some files and a connection.
        static let stores = 0...2_000
        /// Holds expire after ten minutes, and must last until the audit is over.
        static let seconds = 1...300
    }

    /// Throws an error that names the flag if a parameter is out of range.
    func validate() throws {
        try Self.check(clients, "--clients", Bounds.clients)
        try Self.check(batch, "--batch", Bounds.batch)
        try Self.check(width, "--clients times --batch", Bounds.width)
        try Self.check(skus, "--skus", Bounds.skus)
        try Self.check(locations, "--locations", Bounds.locations)
        try Self.check(skus * locations, "--skus times --locations", Bounds.levels)
        try Self.check(connections, "--connections", Bounds.connections)
        try Self.check(stores, "--stores", Bounds.stores)
        if let rate { try Self.check(rate, "--rate", Bounds.rate) }
        let seconds =
            Duration.seconds(
                Bounds.seconds.lowerBound
            )...Duration.seconds(Bounds.seconds.upperBound)
        guard seconds.contains(duration) else {
            throw ValidationError(
                "--duration must be between \(Bounds.seconds.lowerBound)s and "
                    + "\(Bounds.seconds.upperBound)s"
            )
        }
    }

    static func check(_ value: Int, _ flag: String, _ bounds: ClosedRange<Int>) throws {
        guard bounds.contains(value) else {
            throw ValidationError(
                "\(flag) must be between \(bounds.lowerBound) and \(bounds.upperBound), "
                    + "not \(value)"
            )
        }
    }
}
