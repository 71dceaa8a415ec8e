public import Ledger

/// A request that failed validation, and so never reached the log.
public struct InvalidRequest: Error, Equatable, Sendable {
    /// The invalid fields, by protobuf field path: at least one, and at most `LedgerLimits.violationsMax`.
    public var violations: [FieldViolation]

    /// Creates the error from a list of invalid fields.
    public init(violations: [FieldViolation]) { self.violations = violations }
}
