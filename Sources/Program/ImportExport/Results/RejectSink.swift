import Ledger
package import ProcessSupport
import SystemPackage

/// Lists the lines that were not imported, in a CSV file or on standard error.
package struct RejectSink {
    private let file: FileDescriptor?
    private var groups = FailureGroups()

    /// Creates or truncates the file at `path`.
    ///
    /// With nil, ``close()`` prints the lines on standard error, each error once.
    package init(path: String?) throws(FileError) {
        guard let path else {
            file = nil
            return
        }
        do {
            file = try FileDescriptor.open(
                FilePath(path),
                .writeOnly,
                options: [.create, .truncate],
                permissions: [.ownerReadWrite, .groupRead, .otherRead]
            )
        } catch {
            throw FileError("\(path) can't be written: \(error)")
        }
        try write("line,reason,message\n")
    }

    /// Lists the lines of a batch that were refused or got no answer.
    package mutating func add(_ batch: ImportBatch, _ outcomes: [EntryOutcome]) throws(FileError) {
        var text = ""
        for (index, outcome) in outcomes.enumerated() {
            guard let (reason, message) = outcome.failureReason else { continue }
            let entry = batch.entries[index]
            if file == nil {
                groups.add(line: entry.line, name: entry.name, reason: reason, message: message)
            } else {
                text += "\(entry.line),\(reason),\(Self.quoted(message))\n"
            }
        }
        if !text.isEmpty { try write(text) }
    }

    private func write(_ text: String) throws(FileError) {
        do {
            _ = try file?.writeAll(text.utf8)
        } catch {
            throw FileError("could not write the --rejects file: \(error)")
        }
    }

    package func close() throws(FileError) {
        for text in groups.texts { Terminal.err(text) }
        do {
            try file?.close()
        } catch {
            throw FileError("could not close the --rejects file: \(error)")
        }
    }

    package static func quoted(_ text: String) -> String {
        "\""
            + text.split(separator: "\"", omittingEmptySubsequences: false)
            .joined(separator: "\"\"") + "\""
    }
}

extension EntryOutcome {
    /// The reason and message for a line that was refused or got no answer; nil for any other outcome.
    fileprivate var failureReason: (reason: String, message: String)? {
        switch self {
        case .imported, .alreadyThere, .skipped: nil
        case .refused(let rejection): (rejection.reason, rejection.message)
        case .unanswered(let reason): ("UNANSWERED", reason)
        }
    }
}

extension ImportEntry {
    /// The name of an entry that doesn't come from one line, such as `item TEA`.
    fileprivate var name: String? {
        guard line == 0, case .command(let command, _) = content else { return nil }
        return switch command {
        case .upsertItem(let item): "item \(item.sku)"
        case .upsertLocation(let location): "location \(location.id)"
        default: nil
        }
    }
}
