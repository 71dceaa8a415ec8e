import Foundation

/// What a person can do with a quarantined row.
package enum QuarantineAction: String, CaseIterable, Sendable {
    case retry, dismiss
}

/// A row in a store's quarantine, as its file lists it.
package struct ListedRow: Decodable, Sendable {
    package let id: String
    package let time: String
    package let section: String
    package let reason: String
    package let row: [String: String]
    let outcome: String?
}

/// The commands for a store, which are files in its directory, because only the running connector can open its database.
///
/// The connector deletes a request after it has carried it out, and doing that twice changes nothing.
extension SourceSettings {
    var recountRequest: String { directory + "/recount" }

    package func requestRecount() throws { try write("", to: recountRequest) }

    /// Requests an action for the rows with these ids, or for all open rows if there are no ids.
    package func request(_ action: QuarantineAction, ids: [String]) throws {
        let name = "\(padded(Date().milliseconds))-\(UUID().uuidString).\(action.rawValue)"
        try write(ids.joined(separator: "\n"), to: "\(directory)/\(name)")
    }

    /// Returns the oldest request about the quarantine.
    func nextQuarantineRequest() throws -> (path: String, action: QuarantineAction, ids: [String])?
    {
        for name in try FileManager.default.contentsOfDirectory(atPath: directory).sorted() {
            let path = "\(directory)/\(name)"
            guard let action = QuarantineAction(rawValue: URL(filePath: path).pathExtension) else {
                continue
            }
            let text = try String(contentsOfFile: path, encoding: .utf8)
            return (path, action, text.split(separator: "\n").map(String.init))
        }
        return nil
    }

    /// Returns the open rows in the quarantine's file, oldest first.
    package func quarantinedRows() throws -> [ListedRow] {
        guard FileManager.default.isReadableFile(atPath: directory) else { throw inaccessible }
        guard FileManager.default.fileExists(atPath: quarantineFile.path) else { return [] }
        let decoder = JSONDecoder()
        let lines = try Data(contentsOf: URL(filePath: quarantineFile.path)).split(separator: 0x0A)
        let rows = lines.compactMap { try? decoder.decode(ListedRow.self, from: $0) }
        let last = Dictionary(rows.enumerated().map { ($1.id, $0) }) { $1 }
        return last.values.sorted().map { rows[$0] }.filter { $0.outcome == nil }
    }

    private func write(_ text: String, to path: String) throws {
        do {
            try text.write(toFile: path, atomically: true, encoding: .utf8)
        } catch {
            throw inaccessible
        }
    }

    private var inaccessible: SourceError {
        SourceError(
            "\(directory) can't be used: run this as the connector's user, after the store's first start"
        )
    }
}
