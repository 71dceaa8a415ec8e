extension HistoryRecorder {
    /// Runs all checks, and returns no faults if a correct ledger could have produced this history.
    package func check(_ options: HistoryOptions = HistoryOptions()) -> [HistoryFault] {
        let indexed = IndexedHistory(self, clockRateErrorPPM: options.clockRateErrorPPM)
        let problem = SearchProblem(indexed, options)
        let faults =
            AnswerCheck(indexed: indexed).faults()
            + PositionCheck(indexed: indexed).faults()
            + ConservationCheck(indexed: indexed).faults()
            + WitnessCheck(indexed: indexed, problem: problem).faults()
            + LinearizabilityCheck(indexed: indexed, problem: problem, options: options).faults()
        return Array(faults.prefix(options.faultsMax))
    }
}
