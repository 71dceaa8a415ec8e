@_exported public import GRPCCodes
package import Ledger

/// The upper-case identifier of an error, shared by gRPC, HTTP and the command line.
///
/// It isn't an enum, because a client may receive reasons from a newer server. `ReasonTable.swift` lists the reasons of
/// this release.
public struct Reason: RawRepresentable, Hashable, Sendable, CustomStringConvertible {
    /// The action that a client should take after an error.
    package enum Advice: Hashable, Sendable {
        /// Change the request, because the same one would fail again.
        case change
        /// The request was based on outdated data.
        ///
        /// Read the data again, then decide.
        case reread
        /// Retry with the same request id after this delay.
        case retry(seconds: Int)
        /// A new request, with a new id, may succeed after this delay.
        case wait(seconds: Int)
        case askAdmin
    }

    /// The identifier, such as `INSUFFICIENT_STOCK`.
    public let rawValue: String
    package let code: StatusCode
    package let status: Int
    package let advice: Advice
    /// A fixed summary in English, which HTTP sends as the problem's `title`.
    package let title: String
    package let portuguese: String?
    /// The reason's name in HTTP.
    ///
    /// It differs from `rawValue` for three reasons, to stay compatible with old clients.
    package let httpName: String
    /// The commands for which the OpenAPI description lists this reason.
    package private(set) var commands: [JournalRow.Kind] = []

    /// Looks up a reason by its identifier.
    ///
    /// An unknown identifier is kept, with the gRPC code `UNKNOWN`.
    public init(rawValue: String) {
        self = Self.byWord[rawValue] ?? Reason(rawValue, .unknown, 500, .askAdmin, rawValue)
    }

    init(
        _ word: String,
        _ code: StatusCode,
        _ status: Int,
        _ advice: Advice,
        _ title: String,
        inHTTP: String? = nil,
        pt: String? = nil
    ) {
        rawValue = word
        self.code = code
        self.status = status
        self.advice = advice
        self.title = title
        portuguese = pt
        httpName = inHTTP ?? word
    }

    package init(_ reason: Refusal.Reason) { self = Self.ofRefusals[reason.rawValue] }

    static func refusal(
        _ word: String,
        _ code: StatusCode,
        _ status: Int,
        _ advice: Advice,
        _ title: String,
        of commands: [JournalRow.Kind],
        pt: String? = nil
    ) -> Reason {
        var reason = Reason(word, code, status, advice, title, pt: pt)
        reason.commands = commands
        return reason
    }

    static let anyCommand = JournalRow.Kind.allCases
    private static let byWord = Dictionary(uniqueKeysWithValues: all.map { ($0.rawValue, $0) })
    private static let ofRefusals = Refusal.Reason.allCases.map {
        Reason(rawValue: $0.label.uppercased())
    }

    public var description: String { rawValue }

    /// The matching `Refusal.Reason`, or nil if this reason isn't a refusal by the ledger.
    var ofRefusal: Refusal.Reason? {
        Self.ofRefusals.firstIndex(of: self).flatMap { Refusal.Reason(rawValue: $0) }
    }

    /// The stable `type` of RFC 9457, like `urn:estoque:problem:session-ahead`.
    package var type: String {
        "urn:estoque:problem:" + httpName.lowercased().replacing("_", with: "-")
    }

    /// The number of seconds to wait before retrying, or nil if waiting won't help.
    package var retryAfter: Int? {
        switch advice {
        case .retry(let seconds), .wait(let seconds): seconds
        case .change, .reread, .askAdmin: nil
        }
    }
}
