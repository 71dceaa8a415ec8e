package import HTTPCommon
import LedgerAPI
package import NIOCore

/// Receives, checks and imports the files that staff upload with a browser.
///
/// The state of an import is returned as JSON text. The caller is nil if access control is off. Otherwise a caller
/// sees only their own imports, unless they are an admin. A request that repeats an idempotency key starts nothing, and
/// gets the import's current state.
package protocol ImportService: Sendable {
    /// Starts the upload of a new file, whose content then arrives in chunks.
    ///
    /// `timeZone` is the uploader's, which new locations get if the file and the ledger name none.
    func take(
        _ name: String,
        kind: String,
        timeZone: String?,
        key: String?,
        by caller: ImportCaller?
    ) async throws(ImportRefusal) -> any ImportUpload
    /// Returns the caller's imports, the newest first.
    func list(for caller: ImportCaller?) async -> String
    /// Returns the state of one import.
    func state(of id: String, for caller: ImportCaller?) async throws(ImportRefusal) -> String
    /// Validates an uploaded file again with new options, and returns the import's state.
    func check(
        _ id: String,
        _ options: [String: String],
        key: String?,
        by caller: ImportCaller?
    ) async throws(ImportRefusal) -> String
    /// Starts or resumes the import of a validated file, and returns its state.
    func run(
        _ id: String,
        key: String?,
        by caller: ImportCaller?
    ) async throws(ImportRefusal) -> String
    /// Returns the file's first rows, and how the last check matched its columns.
    func preview(of id: String, for caller: ImportCaller?) async throws(ImportRefusal) -> String
    /// Returns the first refused lines, each with its reason.
    func refusals(of id: String, for caller: ImportCaller?) async throws(ImportRefusal) -> String
    /// Returns the rows that were refused, as a CSV file.
    func refusedRows(
        of id: String,
        for caller: ImportCaller?
    ) async throws(ImportRefusal) -> ByteBuffer
}

/// The limit on an uploaded file.
package enum UploadLimit {
    package static let bytesMax = 1 << 30
}

/// An upload in progress.
package protocol ImportUpload: Sendable {
    func write(_ chunk: ByteBuffer) async throws(ImportRefusal)
    /// Completes the upload, starts validating the file, and returns the import's state.
    func finish() async throws(ImportRefusal) -> String
    /// Discards an upload that failed partway.
    func abandon() async
}

/// An error of an ``ImportService`` operation.
package enum ImportRefusal: Error, Equatable, Sendable {
    case unknown
    /// The request is invalid.
    case malformed(String)
    /// Another operation must finish first; the text says which.
    case busy(String)
    /// The idempotency key belongs to a different request.
    case keyReused
    /// The file exceeds the ``UploadLimit``.
    case tooLong
    /// A disk or system error occurred.
    case failed(String)
}

extension HTTPProblem {
    package init(_ refusal: ImportRefusal) {
        switch refusal {
        case .unknown: self = .notFound
        case .malformed(let what): self.init(.malformed, detail: what)
        case .busy(let what): self.init(.overloaded, detail: what)
        case .keyReused: self.init(.idempotencyKeyReused)
        case .tooLong:
            let detail = "the file must be at most \(UploadLimit.bytesMax >> 20) MiB: split it"
            self.init(.bodyTooLarge, detail: detail)
        case .failed(let what): self.init(.storeFailed, detail: what)
        }
    }
}
