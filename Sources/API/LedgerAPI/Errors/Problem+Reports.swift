package import Ledger

extension Problem {
    /// The error for a report that would have only a part of the sales.
    package static func summing(percent: Int, retryDelay: Milliseconds) -> Problem {
        var problem = notReady(retryDelay: retryDelay)
        problem.message = summingText(percent: percent)
        return problem
    }

    package static func summingText(percent: Int) -> String {
        """
        The node has read \(percent)% of its journal for reports, and needs all of it. Repeat the request in a few \
        seconds.
        """
    }
}
