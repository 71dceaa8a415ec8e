public import Ledger

/// An error as clients see it, independent of the transport.
///
/// A unary call carries it as a `google.rpc.Status`, and a Session or a Batch as a `Problem` message.
public struct Problem: Error, Equatable, Sendable {
    /// Structured data about a refusal, for programs.
    public enum Detail: Equatable, Sendable {
        case insufficientStock([Shortage])
        case exceedsOpenQuantity([Shortage])
        case versionMismatch(current: UInt64)
        case exceedsUnavailable([Shortage])
        case exceedsSoldQuantity([Shortage])
        case exceedsRequested([Shortage])
        case exceedsInTransit([Shortage])
        case countOutdated([LevelView])
        indirect case batchRefused(index: Int, Problem)
    }

    /// The gRPC status code.
    public var code: StatusCode
    /// The stable identifier of the error, which programs should switch on.
    public var reason: Reason
    /// An explanation in English, for people.
    public var message: String
    /// Named values about the error, such as `sku` or `leader`.
    public var metadata: [String: String]
    /// The invalid fields, if the request was malformed.
    public var violations: [FieldViolation]
    /// How long to wait before retrying, or nil if waiting won't help.
    public var retryDelay: Milliseconds?
    /// Structured data, which only some reasons have.
    public var detail: Detail?
    /// For `PRICE_CHANGED`, the lines whose price is not the expected one, with their current prices.
    public var currentPrices: [LinePrice] = []
    /// The measured items among the outdated levels of a count; a shortage has its own measure.
    public var measures = Measures()

    /// Creates a problem.
    ///
    /// `code` defaults to the reason's own code.
    public init(
        code: StatusCode? = nil,
        reason: Reason,
        message: String,
        metadata: [String: String] = [:],
        violations: [FieldViolation] = [],
        retryDelay: Milliseconds? = nil,
        detail: Detail? = nil
    ) {
        self.code = code ?? reason.code
        self.reason = reason
        self.message = message
        self.metadata = metadata
        self.violations = violations
        self.retryDelay = retryDelay
        self.detail = detail
    }

    /// The `domain` of the `google.rpc.ErrorInfo` in every Estoque error.
    public static let domain = "estoque"
}
