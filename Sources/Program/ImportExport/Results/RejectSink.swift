import Ledger
package import ProcessSupport
import SystemPackage

/// Where the lines are named that were not imported: a CSV file, or standard error.
package struct RejectSink {
    private let file: FileDescriptor?

    /// Begins the file, in place of one that was there.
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

    /// Names the lines of a batch that were refused or not answered.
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
            throw FileError("the file of rejects can't be written: \(error)")
        }
    }

    package func close() throws(FileError) {
        do {
            try file?.close()
        } catch {
            throw FileError("the file of rejects can't be closed: \(error)")
        }
    }

    package static func quoted(_ text: String) -> String {
        "\""
            + text.split(separator: "\"", omittingEmptySubsequences: false)
            .joined(separator: "\"\"") + "\""
    }
}

extension EntryOutcome {
    /// What is said about a line that was not imported.
    fileprivate var failureReason: (reason: String, message: String)? {
        switch self {
        case .imported, .alreadyThere, .skipped: nil
        case .refused(let rejection): (rejection.reason, rejection.message)
        case .unanswered(let reason): ("UNANSWERED", reason)
        }
    }
}

extension ImportEntry {
    /// What a message calls it.
    fileprivate var name: String {
        guard line == 0, case .command(let command, _) = content else { return "line \(line)" }
        return switch command {
        case .upsertItem(let item): "item \(item.sku)"
        case .upsertLocation(let location): "location \(location.id)"
        default: "line \(line)"
        }
    }
}
