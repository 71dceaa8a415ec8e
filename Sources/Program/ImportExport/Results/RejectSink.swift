import Ledger
package import ProcessSupport
import SystemPackage

/// Lists the lines that were not imported, in a CSV file or on standard error.
package struct RejectSink {
    private let file: FileDescriptor?

    /// Creates or truncates the file at `path`.
    ///
    /// With nil, lines go to standard error.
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
    package func name(
        _ batch: ImportBatch,
        _ outcomes: [EntryOutcome],
        before: () -> Void
    ) throws(FileError) {
        var text = ""
        for (index, outcome) in outcomes.enumerated() {
            guard let (reason, message) = outcome.failureReason else { continue }
            let entry = batch.entries[index]
            let name = entry.name
            text +=
                file == nil
                ? "\(name): \(reason): \(Printable.text(message))\n"
                : "\(entry.line),\(reason),\(Self.quoted(message))\n"
        }
        guard !text.isEmpty else { return }
        guard file == nil else { return try write(text) }
        before()
        Terminal.err(String(text.dropLast()))
    }

    private func write(_ text: String) throws(FileError) {
        do {
            _ = try file?.writeAll(text.utf8)
        } catch {
            throw FileError("could not write the --rejects file: \(error)")
        }
    }

    package func close() throws(FileError) {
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
    /// The entry's name in a message, such as `line 7`, or `item TEA` if it doesn't come from one line.
    fileprivate var name: String {
        guard line == 0, case .command(let command, _) = content else { return "line \(line)" }
        return switch command {
        case .upsertItem(let item): "item \(item.sku)"
        case .upsertLocation(let location): "location \(location.id)"
        default: "line \(line)"
        }
    }
}
