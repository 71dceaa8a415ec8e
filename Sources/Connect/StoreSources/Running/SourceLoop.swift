import AgentCore
import ConnectSupport
import Foundation
import Ledger
import LedgerClient
import Logging
import ODBC
import StoreAgent

/// Reads one store and writes back to it, again and again, whatever fails.
struct SourceLoop {
    private let settings: SourceSettings
    private let database: ODBCDatabase
    private let destination: AgentDestination
    private var reader: (any SourceReader)?
    private var writeBack: WriteBack
    private var isCurrencyChecked = false

    init(_ settings: SourceSettings, destination: AgentDestination) {
        self.settings = settings
        self.destination = destination
        database = ODBCDatabase(settings.connection)
        writeBack = WriteBack(settings, database: database, destination: destination)
    }

    /// Runs until the task is cancelled, and reports after each read what is wrong, or nil.
    mutating func run(reporting report: (String?) -> Void) async {
        while !Task.isCancelled {
            do {
                guard try await read() else {
                    report(nil)
                    continue
                }
                try await writeBack.write()
                report(nil)
            } catch {
                if !Task.isCancelled { report("\(error)") }
            }
            try? await Task.sleep(for: settings.poll)
        }
    }

    private mutating func read() async throws -> Bool {
        try await destination.load()
        if FileManager.default.fileExists(atPath: settings.recountRequest) {
            try await forgetSource()
        }
        let halt = try await destination.record(Record.halted)
        try await destination.updateHealth { $0.isHalted = halt != nil }
        if let halt { throw SourceError(halt) }
        let status = try await destination.agent.status()
        if let trouble = status.trouble {
            let cause = trouble == .notReady ? status.linkProblem : nil
            throw SourceError(cause ?? trouble.problem)
        }
        try await checkCurrency()
        var reader = reader.take() ?? makeReader()
        do {
            try await serveRequests()
            let isAtEnd = try await reader.read()
            self.reader = reader
            return isAtEnd
        } catch is UnitsChanged {
            // The rows are read again once the mirror has had time to receive the items.
            try await Task.sleep(for: settings.poll)
            return false
        } catch let restored as SourceRestored {
            let reason = """
                the store's database seems to have been restored: \(restored.evidence). Nothing more is booked until \
                you run: estoque-connect recount \(settings.location)
                """
            try await destination.store([Record.halted: reason])
            throw SourceError(reason)
        }
    }

    /// Keeps a store from starting in the wrong currency.
    ///
    /// A store that has started before is not checked, so that it can restart while the cluster is unreachable.
    private mutating func checkCurrency() async throws {
        guard !isCurrencyChecked, settings.currency != nil else { return }
        if try await destination.records(named: [Record.loaded, Record.rewrite]).isEmpty {
            try settings.checkCurrency(
                against: try await destination.client.settingsIfServed(.stale)
            )
        }
        isCurrencyChecked = true
    }

    private func makeReader() -> any SourceReader {
        if settings.usesDebezium { return DebeziumReader(settings, destination: destination) }
        return SQLReader(settings, database: database, destination: destination)
    }

    /// Deletes what is known about the source's state, and the request last, so that a crash only repeats this.
    ///
    /// The cursor stays, so that the recount books the movements that are new and lists those that are lost.
    private mutating func forgetSource() async throws {
        reader = nil
        for prefix in Record.ofSourceState { try await destination.deleteRecords(prefixed: prefix) }
        var findings = Findings()
        findings.comparison = BalanceComparison.Result()
        findings.batch.records = [Record.loaded: nil, Record.halted: nil, Record.rewrite: ""]
        if try await destination.record(Record.loaded).map({ $0 != MovementColumns.section })
            == true
        {
            findings.batch.records.updateValue(nil, forKey: Record.window)
        }
        if settings.usesDebezium, settings.balances != nil {
            findings.batch.records[Record.countedAt] = "\(Date().milliseconds)"
        }
        try await destination.take(findings)
        try FileManager.default.removeItem(atPath: settings.recountRequest)
    }

    /// Books or dismisses quarantined rows, as far as commands have asked for that.
    private func serveRequests() async throws {
        while let (path, action, named) = try settings.nextQuarantineRequest() {
            let ids = named.isEmpty ? destination.quarantine.open.keys.sorted() : named
            let findings = try await Quarantine.findings(
                to: action,
                ids,
                of: settings,
                in: destination
            )
            try await destination.take(findings)
            try FileManager.default.removeItem(atPath: path)
            let open = destination.quarantine.open
            guard ids.contains(where: { open[$0] != nil }) else { continue }
            destination.logger.warning(
                "some rows stay in the quarantine",
                metadata: [
                    "reason":
                        "\(findings.quarantined.first?.reason ?? "they can only be dismissed")"
                ]
            )
        }
    }
}
