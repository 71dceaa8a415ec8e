@_exported public import GRPCCodes
package import Ledger

/// Why a request failed, in one word of capitals: the same in gRPC, HTTP and the command line.
///
/// Not an enum: a client meets reasons of servers that are newer than it is. `ReasonTable.swift` has those of this one.
public struct Reason: RawRepresentable, Hashable, Sendable, CustomStringConvertible {
    /// What a client should do.
    package enum Advice: Hashable, Sendable {
        /// The same request would fail again.
        case change
        /// It was based on something that has changed since.
        case reread
        /// Send it again with the same id.
        case retry(seconds: Int)
        /// A new request may succeed later.
        case wait(seconds: Int)
        case askAdmin
    }

    /// The word, such as `INSUFFICIENT_STOCK`.
    public let rawValue: String
    package let code: StatusCode
    package let status: Int
    package let advice: Advice
    /// The same for every occurrence.
    package let title: String
    package let portuguese: String?
    /// Three were released under another word there.
    package let httpName: String
    /// The commands in whose description for HTTP it stands.
    package private(set) var commands: [JournalRow.Kind] = []

    /// Takes a word that came from elsewhere.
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

    /// Nil for what the ledger didn't say.
    var ofRefusal: Refusal.Reason? {
        Self.ofRefusals.firstIndex(of: self).flatMap { Refusal.Reason(rawValue: $0) }
    }

    /// The stable `type` of RFC 9457, like `urn:estoque:problem:session-ahead`.
    package var type: String {
        "urn:estoque:problem:" + httpName.lowercased().replacing("_", with: "-")
    }

    /// In seconds; nil when waiting doesn't help.
    package var retryAfter: Int? {
        switch advice {
        case .retry(let seconds), .wait(let seconds): seconds
        case .change, .reread, .askAdmin: nil
        }
    }
}
