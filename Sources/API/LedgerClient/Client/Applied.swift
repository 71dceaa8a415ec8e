public import Ledger

/// The result of a command that was applied.
public struct Applied<Value: Sendable>: Sendable {
    /// The command's outcome, such as the new stock levels or the reservation.
    public var value: Value
    /// The log position of the command; a read at or after this position sees its effect.
    public var position: Position
    /// The time at which the command was applied, by the ledger's clock.
    public var logTime: LogTime
    /// Whether the request had already been applied, in which case this is its original answer.
    public var isReplay: Bool
    /// The measured items that the value mentions.
    public var measures: Measures

    init(_ value: Value, _ answer: Answer) {
        self.value = value
        position = answer.position
        logTime = answer.logTime
        isReplay = answer.replayed
        measures = answer.measures
    }
}

extension Applied: Equatable where Value: Equatable {}
