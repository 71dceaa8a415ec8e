import Ledger
import LedgerDatabase
import LedgerMachine
import LedgerQueries
import NIOCore
import NodeInterface
import Replica
import SQLiteSupport

/// Answers repeated requests that the rules may have forgotten, without a log entry; see ``OldRequests``.
extension ReplicaNode {
    /// Repeats the old answers, and proposes the other requests in their order; call it on the node's loop.
    func commitUnlessOld(
        _ requests: [Request],
        _ options: SubmitOptions,
        deadline: NIODeadline,
        _ finish: @escaping @Sendable (Int, SubmitResult) -> Void
    ) {
        loop.value.oldRequests.whenCurrent(deadline: deadline) { [self] isCurrent in
            guard isCurrent else {
                for index in requests.indices { finish(index, .noLeader) }
                return
            }
            repeatOldAnswers(to: requests, deadline: deadline) { index, result in
                switch result {
                case .success(let answer): finish(index, .answered(answer))
                case .failure(let failure): finish(index, .unreadable(failure))
                }
            } new: { [self] indexes in
                let new = indexes.map { requests[$0] }
                propose(EncodedCall(new, options), of: new, on: loop.value, deadline: deadline) {
                    finish(indexes[$0], $1)
                }
            }
        }
    }

    /// Passes each request's old answer to `old`, and the indexes of the requests without one to `new`.
    ///
    /// Call it on the node's loop, where both closures run too. `new` is called at once for the ids that the index
    /// doesn't have, and once more if a volume turns out to be dropped.
    func repeatOldAnswers(
        to requests: [Request],
        deadline: NIODeadline,
        old: @escaping @Sendable (Int, Result<Answer, ReadFailure>) -> Void,
        new: @escaping @Sendable ([Int]) -> Void
    ) {
        let answers: [OldAnswer?]
        switch loop.value.oldRequests.answers(to: requests) {
        case .success(let found): answers = found
        case .failure(let failure):
            for index in requests.indices { old(index, .failure(failure)) }
            return
        }
        let header = loop.value.core.machine.state.header
        let deliver: @Sendable ([AnswerLookup]) -> Void = { lookups in
            var unknown: [Int] = []
            for (index, result) in lookups {
                switch result {
                case .success(nil): unknown.append(index)
                case .success(let remembered?):
                    let answer = LedgerRules.replay(remembered, of: requests[index], header: header)
                    old(index, .success(answer))
                case .failure(let failure): old(index, .failure(failure))
                }
            }
            if !unknown.isEmpty { new(unknown) }
        }
        var known: [AnswerLookup] = []
        var archived: [(index: Int, rows: [UInt64])] = []
        for (index, answer) in answers.enumerated() {
            switch answer {
            case nil: known.append((index, .success(nil)))
            case .found(let remembered): known.append((index, .success(remembered)))
            case .inVolumes(let rows): archived.append((index, rows))
            }
        }
        deliver(known)
        guard !archived.isEmpty else { return }
        onReader(deadline) { [eventLoop, archived] reader in
            let lookups = archived.map { index, rows -> AnswerLookup in
                let result = Result { () throws(DatabaseError) in
                    try reader.snapshot { reader throws(DatabaseError) in
                        try reader.answer(to: requests[index].id, among: rows)
                    }
                }
                return (index, result.mapError { QueryFailure(.database($0)).ofRead })
            }
            eventLoop.execute { deliver(lookups) }
        } orFail: { [eventLoop, archived] failure in
            eventLoop.execute { deliver(archived.map { ($0.index, .failure(failure.ofRead)) }) }
        }
    }

    private typealias AnswerLookup = (index: Int, result: Result<RememberedAnswer?, ReadFailure>)
}
