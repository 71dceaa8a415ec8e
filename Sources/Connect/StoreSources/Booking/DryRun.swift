import AgentCore
import CLIOutput
package import Foundation
import JSON
import Ledger
import ODBC

/// Reads a store as the connector would at its first start, and prints the findings instead of booking them.
package struct DryRun {
    private let settings: SourceSettings
    private let destination: MemoryDestination
    private let print: @Sendable (String) -> Void

    package init(_ settings: SourceSettings, print: @escaping @Sendable (String) -> Void) {
        self.settings = settings
        self.print = print
        destination = MemoryDestination { $0.lines.forEach(print) }
    }

    package func readDatabase() async throws {
        print("The first load:")
        let database = ODBCDatabase(settings.connection)
        let reader = try await read {
            SQLReader(settings, database: database, destination: destination)
        }
        if let columns = settings.movements?.columns, !reader.newestMovements.isEmpty {
            print("The newest movements, which are not booked because they precede the first load:")
            var findings = try await destination.findings()
            for row in reader.newestMovements {
                findings.add(movement: row, columns, currency: settings.currency)
            }
            findings.lines.forEach(print)
        }
        try await settings.checkDatabase()
    }

    /// Reads Debezium's events, one on each line.
    package func read(events: Data) async throws {
        let inbox = DebeziumInbox(settings, destination: destination)
        for (index, line) in events.split(separator: UInt8(ascii: "\n")).enumerated() {
            guard try await inbox.receive(Data(line)) else {
                throw SourceError("event \(index + 1) is not JSON")
            }
        }
        _ = try await read { DebeziumReader(settings, destination: destination) }
        let state = try await destination.record(Record.eventState).map(
            EventState.init(recordText:)
        )
        for table in settings.eventTables where state?.tables[table.section] == nil {
            print(
                "warning     no event is of the table \(table.name), which has the \(table.section)"
            )
        }
    }

    /// Reads to the source's end, with a new reader whenever the products have brought new units, and returns the last.
    private func read<Reader: SourceReader>(with makeReader: () -> Reader) async throws -> Reader {
        while true {
            var reader = makeReader()
            do {
                while try await !reader.read() {}
                return reader
            } catch is UnitsChanged {
                continue
            }
        }
    }
}

/// Keeps a reader's records in memory, and passes its findings to a function.
actor MemoryDestination: Destination {
    /// The units that the source's products have named, because a dry run doesn't contact the cluster.
    private(set) var measures = Measures()
    private var records: [String: String] = [:]
    private var items: Set<SKU> = []
    private let onFindings: @Sendable (Findings) throws -> Void

    init(onFindings: @escaping @Sendable (Findings) throws -> Void) { self.onFindings = onFindings }

    func records(named names: [String]) -> [String: String] {
        names.reduce(into: [:]) { $0[$1] = records[$1] }
    }

    func records(after name: String) -> [(name: String, text: String)] {
        records.filter { $0.key > name }.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    func stockedItems() -> [SKU] { [] }

    func ledgerTime() -> LogTime {
        LogTime(microseconds: UInt64(Date().timeIntervalSince1970 * 1e6))
    }

    func take(_ findings: Findings) throws {
        // As in the catalogue, an item keeps its first unit.
        for product in findings.products where items.insert(product.sku).inserted {
            measures[product.sku] = product.measure
        }
        try findings.check(against: measures)
        try onFindings(findings)
        for (name, text) in findings.batch.records { records[name] = text }
    }
}

extension Findings {
    /// The findings for people, one on each line.
    var lines: [String] {
        let products = products.map { product in
            var details = [product.price?.text, product.barcode]
            if product.measure.isMeasured { details.append("by \(product.measure.unit)") }
            if !product.product.isEmpty { details.append("variant of \(product.product)") }
            details += (product.attributes + product.options).map { "\($0.name)=\($0.value)" }
            return (["product     \(product.sku)", product.title] + details.compactMap(\.self))
                .joined(separator: "  ")
        }
        let entries = batch.entries.flatMap { entry in
            entry.lines.map { entry.text(of: $0, in: measures[$0.sku]) }
        }
        return products + entries + quarantined.map { "quarantine  \($0.json.rendered)" }
    }
}

extension SourceEntry {
    fileprivate func text(of line: Line, in measure: Measure) -> String {
        let (word, note): (String, String?) =
            switch kind {
            case .sale(let order): ("sale      ", order.map { "order \($0)" })
            case .receipt: ("receipt   ", nil)
            case .adjustment(let reason): ("adjustment", reason.text)
            case .count: ("count     ", nil)
            }
        let parts = [
            word, line.sku.text, measure.label(line.quantity), line.price?.text, note,
            document.map { "document \($0)" },
        ]
        return parts.compactMap(\.self).joined(separator: "  ")
    }
}
