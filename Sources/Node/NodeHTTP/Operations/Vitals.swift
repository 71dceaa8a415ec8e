import HTTPCommon
import JSON
import Ledger
import NIOCore
import NodeInterface
import Raft
import Shapes

/// A node's key metrics over the last hour, with one point each second.
struct Vitals: Sendable {
    /// The raw status and metrics from which a point is computed.
    struct Reading: Sendable {
        var at: NIODeadline
        var status: NodeStatus
        var metrics: NodeMetrics
        var http: Durations
    }

    /// Computes one value of a point from the current and previous readings, or nil if it is unknown.
    struct Measure: Sendable {
        var name: String
        var value: @Sendable (_ now: Reading, _ before: Reading) -> Int?
    }

    static let pointsMax = 3_600
    static let measures = [
        Measure(name: "writesPerSecond") { now, before in
            let (from, to) = (before.status.applied.rawValue, now.status.applied.rawValue)
            guard before.status.isReady, to >= from, now.at > before.at else { return nil }
            return Int(
                exactly: (Double(to - from) * 1e9 / Double((now.at - before.at).nanoseconds))
                    .rounded()
            )
        },
        writes("writeP50Us", part: 0.5),
        writes("writeP99Us", part: 0.99),
        Measure(name: "httpP99Us") { $0.http.microseconds(of: 0.99, since: $1.http) },
        Measure(name: "ageMs") { now, _ in
            now.status.staleness.map { Int($0.millisecondsRoundedUp) }
        },
        gauge("memoryBytes", "estoque_memory_bytes"),
        gauge("diskFreeBytes", "estoque_disk_free_bytes"),
        gauge("diskSizeBytes", "estoque_disk_size_bytes"),
    ]

    let startedAt: NIODeadline
    private(set) var disconnectedSince: [NodeID: NIODeadline] = [:]
    private var points: CircularBuffer<(at: NIODeadline, values: [Int?])> = []
    private var last: Reading?

    init(startedAt: NIODeadline) { self.startedAt = startedAt }

    mutating func take(_ reading: Reading) {
        if points.count == Self.pointsMax { points.removeFirst() }
        let before = last ?? reading
        points.append((reading.at, Self.measures.map { $0.value(reading, before) }))
        last = reading
        let disconnected = reading.status.members.filter {
            !["self", "connected"].contains($0.connection)
        }
        disconnectedSince = Dictionary(
            disconnected.map { ($0.id, disconnectedSince[$0.id] ?? reading.at) },
            uniquingKeysWith: min
        )
    }

    /// Returns the last `count` points, in chronological order.
    func json(last count: Int = pointsMax) -> JSONValue {
        .array(
            points.suffix(count).map { point in
                let time: JSONValue = [
                    "uptimeMs": .number((point.at - startedAt).millisecondsRoundedUp)
                ]
                return time.adding(
                    zip(Self.measures, point.values).map {
                        .init(name: $0.name, value: $1.map { .integer(Int64($0)) } ?? .null)
                    }
                )
            }
        )
    }

    private static func writes(_ name: String, part: Double) -> Measure {
        Measure(name: name) {
            Durations($0.metrics.histograms).microseconds(
                of: part,
                since: Durations($1.metrics.histograms)
            )
        }
    }

    private static func gauge(_ name: String, _ metric: String) -> Measure {
        Measure(name: name) { now, _ in now.metrics.value(of: metric).flatMap { Int(exactly: $0) } }
    }
}
