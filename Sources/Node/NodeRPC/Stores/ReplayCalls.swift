import GRPCWire
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface

/// The gRPC method that replays or drops a quarantined fact, using this node's stored copy of it.
///
/// The client only names the fact, so it can't substitute different content. The log entry contains the fact as this
/// node decodes it, with its chain hash, and takes effect only if that fact is still quarantined.
extension LedgerServices {
    func registerReplay(of queries: any LedgerQueryService, in router: inout GRPCRouter) {
        router.method(CommandMethod.replayFact.path) { bytes throws(Problem) in
            try IncomingRequest.replay(from: Array(bytes.readableBytesView))
        } then: { read, call in
            replay(read.0, drops: read.1, queries, for: call)
        }
    }

    private func replay(
        _ incoming: IncomingRequest,
        drops: Bool,
        _ queries: any LedgerQueryService,
        for call: GRPCServerCall
    ) {
        guard case .replayFact(let bare) = incoming.request.command else {
            preconditionFailure("a replay request must hold a ReplayFact command")
        }
        let deadline = deadline(of: call)
        let handle = call.handle
        let fail: @Sendable (Problem) -> Void = { handle.fail(GRPCStatus($0)) }
        // This linearizable read yields a position that includes any fact quarantined before the call.
        node.find(.location(bare.mark.location), consistency: .linearizable, deadline: deadline) {
            [self] read in
            switch read {
            case .failure(let failure): fail(problem(failure))
            case .success(let location):
                queries.quarantinedFact(
                    bare.mark,
                    minPosition: location.stamp.position,
                    deadline: deadline
                ) { [self] found in
                    switch found {
                    case .failure(let failure): fail(problem(failure))
                    case .success(let quarantined):
                        guard let quarantined = quarantined.value else {
                            answerAgain(incoming, bare, queries, deadline, handle)
                            return
                        }
                        do throws(Problem) {
                            var incoming = incoming
                            incoming.request.command = .replayFact(
                                try bare.completed(with: quarantined, drops: drops)
                            )
                            handle.run { [incoming] call in submit(incoming, for: call) }
                        } catch {
                            fail(error)
                        }
                    }
                }
            }
        }
    }

    /// Handles a fact that isn't quarantined, repeating the earlier answer if this request already settled it.
    private func answerAgain(
        _ incoming: IncomingRequest,
        _ bare: ReplayFact,
        _ queries: any LedgerQueryService,
        _ deadline: NIODeadline,
        _ handle: GRPCServerCallHandle
    ) {
        let id = incoming.request.id
        queries.history(
            HistoryQuery(.request(id)),
            minPosition: nil,
            deadline: deadline
        ) { [self] history in
            let result: CommandResult
            switch history {
            case .failure(let failure): result = .failed(problem(failure))
            case .success(let history):
                if let row = history.value.entries.first?.row {
                    result =
                        row.answer(to: id, bare).map(CommandResult.answered)
                        ?? .failed(Problem(.idempotencyKeyReused(id)))
                } else {
                    result = .failed(Problem(.factNotFound(bare.mark)))
                }
            }
            handle.run { $0.end(with: node.measures.labelled(result), \.messageBytes) }
        }
    }
}

extension ReplayFact {
    /// Returns the command with the quarantined fact's chain hash and, unless the fact is dropped, its decoded content.
    fileprivate func completed(
        with quarantined: QuarantinedFact,
        drops: Bool
    ) throws(Problem) -> ReplayFact {
        var whole = self
        whole.hash = quarantined.fact.hash
        guard !drops else { return whole }
        switch quarantined.fact.content {
        case .known(let fact): whole.fact = fact
        case .unknown(let unread):
            let content = FactPayload.decode(
                kind: unread.kind,
                version: unread.version,
                bytes: unread.payload,
                at: mark.location
            )
            guard case .known(let fact) = content else { throw .unreadableFact(mark, unread) }
            whole.fact = fact
        }
        return whole
    }
}

extension Problem {
    /// The error for a quarantined fact that this node still can't decode.
    fileprivate static func unreadableFact(_ mark: FactMark, _ unread: UnreadFact) -> Problem {
        Problem(
            reason: .factUnreadable,
            message:
                "this node can't read facts of kind \(unread.kind) in version \(unread.version), or the fact is invalid",
            metadata: [
                MetadataName.location: mark.location.text,
                MetadataName.epoch: String(mark.epoch),
                MetadataName.sequence: String(mark.sequence),
            ]
        )
    }
}

extension JournalRow {
    /// Returns this row's answer if it records the same replay request, or nil if the id was used for something else.
    fileprivate func answer(to id: RequestID, _ command: ReplayFact) -> Answer? {
        guard case .request(id, digest: _, actor: _, let outcome) = cause, kind == .replayFact,
            document?.text == command.mark.location.text, reason == command.reason
        else { return nil }
        return Answer(position: position, logTime: logTime, outcome: outcome, replayed: true)
    }
}
