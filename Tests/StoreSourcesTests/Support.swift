import AgentCore
import ConnectSupport
import Ledger
import ODBC
import Synchronization

@testable import StoreSources

/// Returns the settings of a store `shop` that end with `text`.
func settings(_ text: String, in directory: String = "/") throws -> SourceSettings {
    let table = try SettingsTable(
        text: "[[store]]\nlocation = 'shop'\n\(text)",
        directory: directory
    )
    let stores = try SourceSettings.all(
        in: table,
        cluster: ClusterSettings(nodes: []),
        data: "/data"
    )
    try table.rejectUnknownKeys()
    return stores[0]
}

/// Keeps the findings that were committed, and fails a commit on request.
final class Booked: Sendable {
    struct Crash: Error {}

    let findings = Mutex<[Findings]>([])
    let failsNext = Mutex(false)

    func destination() -> MemoryDestination {
        MemoryDestination { [self] found in
            if failsNext.withLock({ $0 }) { throw Crash() }
            findings.withLock { $0.append(found) }
        }
    }

    /// The lines that a dry run would print, with single spaces.
    var lines: [String] {
        findings.withLock { $0.flatMap(\.lines) }.map {
            $0.split(separator: " ").joined(separator: " ")
        }
    }
}

/// A database that answers the queries `movements ? ?` and `balances` from memory.
final class FakeDatabase: SQLDatabase {
    /// The SKU of each committed movement, which sells one unit.
    let movements = Mutex<[Int64: String]>([:])
    /// Rows of SKU, quantity and version.
    let balances = Mutex<[[String?]]>([])
    private let limit: Int

    init(limit: Int = 1_000) { self.limit = limit }

    func query(_ sql: String, _ parameters: [Parameter]) -> Table {
        guard case .bound(let first)? = parameters.first,
            case .bound(let last)? = parameters.last
        else {
            return Table(columns: ["SKU", "QUANTITY", "VERSION"], rows: balances.withLock { $0 })
        }
        let rows = movements.withLock { $0.filter { (first...last).contains($0.key) } }.sorted {
            $0.key < $1.key
        }
        return Table(
            columns: ["id", "sku", "quantity"],
            rows: rows.prefix(limit).map { ["\($0.key)", $0.value, "1"] }
        )
    }

    func beginSnapshot() {}
    func finish() {}
}
