import AgentCore
import ConnectSupport
import Foundation
import Ledger
import LedgerClient
import ODBC
import StoreAgent

/// Reads one store and writes back to it, again and again, whatever fails.
struct SourceLoop {
    private let settings: SourceSettings
    private let database: ODBCDatabase
    private let destination: AgentDestination
    private var reader: (any SourceReader)?
    private var writeBack: WriteBack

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
        if FileManager.default.fileExists(atPath: settings.recountRequest) {
            try await forgetSource()
        }
        if let reason = try await destination.record(Record.halted) { throw SourceError(reason) }
        let status = try await destination.agent.status()
        if let trouble = status.trouble {
            let cause = trouble == .notReady ? status.linkProblem : nil
            throw SourceError(cause ?? trouble.problem)
        }
        var reader = reader.take() ?? makeReader()
        do {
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

    private func makeReader() -> any SourceReader {
        if settings.usesDebezium { return DebeziumReader(settings, destination: destination) }
        return SQLReader(settings, database: database, destination: destination)
    }

    /// Deletes what is known about the source's state, and the request last, so that a crash only repeats this.
    private mutating func forgetSource() async throws {
        reader = nil
        for prefix in Record.ofSourceState {
            while case let page = try await destination.firstRecords(prefix), !page.isEmpty {
                try await destination.store(
                    Dictionary(uniqueKeysWithValues: page.map { ($0.name, nil) })
                )
            }
        }
        try await destination.store([Record.loaded: nil, Record.cursor: nil, Record.halted: nil])
        try FileManager.default.removeItem(atPath: settings.recountRequest)
    }
}

extension SourceSettings {
    var quarantine: QuarantineFile { QuarantineFile(path: directory + "/quarantine.jsonl") }

    /// The file that asks for a recount, because only the running connector can open the agent's database.
    fileprivate var recountRequest: String { directory + "/recount" }

    package func requestRecount() throws {
        guard FileManager.default.createFile(atPath: recountRequest, contents: nil) else {
            throw SourceError(
                "\(directory) can't be written: run this as the connector's user, after the store's first start"
            )
        }
    }

    /// Checks that the ledger has the store, and that the store's queries work.
    package func check() async throws {
        if !usesDebezium {
            let database = ODBCDatabase(connection)
            if let movements {
                _ = try await MovementTable(mapping: movements, database: database).rows(
                    0...Cursor.idMax
                )
            }
            _ = try await balances?.rows(in: database)
            _ = try await products?.rows(in: database)
        }
        let client = cluster.client()
        do {
            _ = try await client.location(location)
        } catch {
            await client.close()
            throw error
        }
        await client.close()
    }
}
