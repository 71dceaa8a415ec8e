package import Ledger

/// The limits of a history check, and what is known about the cluster that produced the history.
package struct HistoryOptions: Sendable {
    /// The maximum number of search steps for the whole history, after which the verdict is
    /// ``HistoryFault/Kind/undecided``.
    package var searchStepsMax = 2_000_000
    /// The greatest log time that the ledger can have reached by the end of the history, or nil if unknown.
    ///
    /// A hold that ends later cannot have expired.
    package var latestLogTime: LogTime?
    /// How much slower than the history's clock the nodes' clocks may run, in parts per million.
    ///
    /// The reported staleness bounds are widened by this rate.
    package var clockRateErrorPPM: UInt64 = 0
    /// Whether the ledger reached `FeatureVersion.pacedExpiry` at any time in the history.
    package var pacesExpiry = false
    /// The maximum number of faults to report.
    package var faultsMax = 20

    package init() {}
}
