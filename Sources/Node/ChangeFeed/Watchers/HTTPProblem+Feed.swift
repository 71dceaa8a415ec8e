import HTTPCommon
import JSON
import Ledger
import LedgerAPI

extension HTTPProblem {
    /// Returns the 410 error for a cursor that is too old, with instructions for starting over.
    static func feedCompacted(_ progress: FeedRing.Progress, _ request: FeedRequest) -> HTTPProblem
    {
        // A watcher of specific SKUs gets their current state when it connects without a cursor.
        let beginsWithState = !request.filter.skus.isEmpty && request.mode == .latest
        let how =
            beginsWithState
            ? "reconnect without a cursor to get the current state first"
            : "to start over, read /v1/items, then resume after the Estoque-Position of its first page"
        var problem = HTTPProblem(
            .feedCompacted,
            detail: "the oldest cursor that can be served is \(progress.floor.rawValue); \(how)"
        )
        problem.members = [
            "oldest": .number(progress.floor.rawValue),
            "position": .number(progress.position.rawValue),
            "snapshot": .text(beginsWithState ? "/v1/changes" : "/v1/items"),
        ]
        return problem
    }
}
