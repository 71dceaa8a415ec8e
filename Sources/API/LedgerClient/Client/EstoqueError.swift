public import Ledger
public import LedgerAPI

/// The failure of a call: the ledger refused it, it wasn't applied, or its outcome is unknown.
public struct EstoqueError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The full description of the error.
    public var problem: Problem
    /// The ledger's answer, with its log position, if the ledger refused the command.
    public var refused: Answer?
    /// Whether the command may have been applied, or may still be.
    ///
    /// Retry with the same ``requestID`` to learn the answer.
    public var isOutcomeUnknown: Bool
    /// The id that the command was sent with; nil for reads.
    public var requestID: RequestID?

    /// Creates an error, for use in test doubles of the client.
    public init(
        _ problem: Problem,
        refused: Answer? = nil,
        isOutcomeUnknown: Bool = false,
        requestID: RequestID? = nil
    ) {
        self.problem = problem
        self.refused = refused
        self.isOutcomeUnknown = isOutcomeUnknown
        self.requestID = requestID
    }

    /// The gRPC status code.
    public var code: StatusCode { problem.code }
    /// The stable identifier of the error, which programs should switch on.
    public var reason: Reason { problem.reason }
    /// An explanation in English, for people.
    public var message: String { problem.message }
    /// How long to wait before retrying, or nil if waiting won't help.
    public var retryDelay: Duration? {
        problem.retryDelay.map { .milliseconds(Int64(clamping: $0.rawValue)) }
    }

    /// The lines whose quantities couldn't be met; empty for other kinds of error.
    public var shortages: [Shortage] {
        switch problem.detail {
        case .insufficientStock(let shortages)?, .exceedsOpenQuantity(let shortages)?,
            .exceedsUnavailable(let shortages)?, .exceedsSoldQuantity(let shortages)?,
            .exceedsRequested(let shortages)?, .exceedsInTransit(let shortages)?:
            shortages
        case .versionMismatch?, .countOutdated?, .batchRefused?, nil: []
        }
    }

    /// The refusal itself, if the ledger refused.
    public var refusal: Refusal? { refused?.refusal }

    /// The reason and the message, such as `INSUFFICIENT_STOCK: not enough stock: 3 of A-1 at store-7 …`.
    public var description: String { "\(reason): \(message)" }
}
