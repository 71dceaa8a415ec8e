import HTTPCommon
import LedgerAPI
package import NIOCore

/// Receives, checks and imports the files that staff upload with a browser.
///
/// The state of an import is returned as JSON text. The caller is nil if access control is off. Otherwise a caller
/// sees only their own imports, unless they are an admin.
package protocol ImportService: Sendable {
    /// Takes a new file, which comes piece by piece.
    func take(
        _ name: String,
        kind: String,
        by caller: ImportCaller?
    ) async throws(ImportRefusal) -> any ImportUpload
    /// All imports, the newest first.
    func list(for caller: ImportCaller?) async -> String
    /// How it stands with one.
    func state(of id: String, for caller: ImportCaller?) async throws(ImportRefusal) -> String
    /// Checks a file again, with what was said about it; gives how it stands.
    func check(
        _ id: String,
        _ options: [String: String],
        by caller: ImportCaller?
    ) async throws(ImportRefusal) -> String
    /// Imports a file that was checked, or goes on with it; gives how it stands.
    func run(_ id: String, by caller: ImportCaller?) async throws(ImportRefusal) -> String
    /// The rows that were refused, as a CSV file.
    func refusedRows(
        of id: String,
        for caller: ImportCaller?
    ) async throws(ImportRefusal) -> ByteBuffer
}

/// A file on its way.
package protocol ImportUpload: Sendable {
    func write(_ chunk: ByteBuffer) async throws(ImportRefusal)
    /// All of it is here: it is checked. Gives how it stands.
    func finish() async throws(ImportRefusal) -> String
    /// It won't come to an end.
    func abandon() async
}

/// Why something can't be done with an import.
package enum ImportRefusal: Error, Equatable, Sendable {
    case unknown
    /// The request itself is wrong.
    case malformed(String)
    /// Not now: what has to end first.
    case busy(String)
    /// The file has more bytes than are taken.
    case tooLong(max: Int)
    /// The disk or the system refuses.
    case failed(String)
}

extension HTTPProblem {
    init(_ refusal: ImportRefusal) {
        switch refusal {
        case .unknown: self = .notFound
        case .malformed(let what): self.init(.malformed, detail: what)
        case .busy(let what): self.init(.overloaded, detail: what)
        case .tooLong(let max):
            self.init(.bodyTooLarge, detail: "at most \(max >> 20) MiB are taken")
        case .failed(let what): self.init(.storeFailed, detail: what)
        }
    }
}
