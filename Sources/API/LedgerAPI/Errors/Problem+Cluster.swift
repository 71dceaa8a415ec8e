package import Ledger

/// Errors of requests that change the cluster's membership or leader.
extension Problem {
    /// Creates the problem with which the leader rejects a cluster change.
    /// - Parameters:
    ///   - reason: One of the reasons for cluster changes, such as `changeInProgress`.
    ///   - message: Says what blocks the change, and what to do about it.
    ///   - configuration: The log position of the configuration that blocks the change, if any.
    ///   - retryDelay: Used only if the reason is temporary (`UNAVAILABLE`).
    package init(
        cluster reason: Reason,
        _ message: String,
        configuration: Position?,
        retryDelay: Milliseconds
    ) {
        self.init(
            reason: reason,
            message: message,
            retryDelay: reason.code == .unavailable ? retryDelay : nil
        )
        metadata[MetadataName.configurationPosition] = configuration.map { String($0.rawValue) }
    }

    /// The cluster change may or may not have started.
    ///
    /// Unlike a command, it has no request id for a safe retry.
    package static var changeUnknown: Problem {
        Problem(
            reason: .outcomeUnknown,
            message: "the change may or may not have started; check with `estoque cluster status`"
        )
    }
}
