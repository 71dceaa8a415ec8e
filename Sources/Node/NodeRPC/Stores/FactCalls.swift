import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import Node
import NodeInterface

/// Facts of stores, let in a few at a time.
extension LedgerServices {
    func registerFacts(in router: inout GRPCRouter) {
        router.unary(CommandMethod.submitFacts.path) { bytes, call in
            let span = bytes.readableBytesSpan
            // Read in their turn: after an outage a thousand come at once, and reading is a third of their cost.
            if let store = SubmissionHead.storeWithFacts(in: span) {
                return submitFacts(of: store, bytes: span.byteCount, for: call) {
                    () throws(Problem) in
                    try CommandMethod.submitFacts.request(from: bytes.readableBytesSpan)
                }
            }
            do throws(Problem) {
                let incoming = try CommandMethod.submitFacts.request(from: span)
                if incoming.onlySaysHowThingsStand, maySendHeartbeat(incoming, from: call) {
                    hear(incoming, bytes: span.byteCount, for: call)
                } else {
                    submitFacts(incoming, bytes: span.byteCount, for: call)
                }
            } catch {
                call.fail(GRPCStatus(error))
            }
        }
    }

    /// Most agents have nothing to tell most of the time, and need nobody's turn for it.
    private func hear(_ incoming: IncomingRequest, bytes: Int, for call: GRPCServerCall) {
        let handle = call.handle
        // The rest of its time is for the log, if it comes to that.
        let deadline = min(deadline(of: call), .now() + limits.facts.patience)
        node.hear(incoming.request, deadline: deadline) { [self] answer in
            handle.run { call in
                if let answer {
                    end(call, withCredit: .answered(answer))
                } else {
                    submitFacts(incoming, bytes: bytes, for: call)
                }
            }
        }
    }

    private func submitFacts(
        _ incoming: IncomingRequest,
        bytes: Int,
        for call: GRPCServerCall
    ) {
        guard case .submitFacts(let command) = incoming.request.command else {
            preconditionFailure("the method has one kind of command")
        }
        submitFacts(of: command.location, bytes: bytes, for: call) { incoming }
    }

    private func submitFacts(
        of store: LocationID,
        bytes: Int,
        for call: GRPCServerCall,
        _ read: @escaping @Sendable () throws(Problem) -> IncomingRequest
    ) {
        let deadline = deadline(of: call)
        let handle = call.handle
        let job = FactGate.Job { [self] in
            let loop = handle.eventLoop
            loop.execute {
                // Whoever has gone will ask again, with the id it had.
                guard !handle.onLoop.isFinished else {
                    gate.leave(bytes: bytes, after: .zero, on: loop)
                    return
                }
                let begun = NIODeadline.now()
                let done: @Sendable (Int, CommandResult) -> Void = { _, result in
                    gate.leave(bytes: bytes, after: .now() - begun, on: loop)
                    handle.run { end($0, withCredit: result) }
                }
                do throws(Problem) {
                    let requester = requester(of: handle.onLoop)
                    submit([try read()], by: requester, deadline: deadline, completion: done)
                } catch {
                    done(0, .failed(error))
                }
            }
        } refuse: { problem in
            handle.fail(GRPCStatus(problem))
        }
        // A caller whose time runs out takes the node for dead, and connects to the next.
        let latest = earlyDeadline(of: call)
        gate.enter(store, bytes: bytes, deadline: latest, on: call.channel.eventLoop, job)
    }

    private func end(_ call: GRPCServerCall, withCredit result: CommandResult) {
        call.end(with: result) { $0.messageBytes(credit: limits.facts.credit(after: $0.outcome)) }
    }
}

extension IncomingRequest {
    /// Whether it is an agent's word that it lives, and has nothing to tell.
    fileprivate var onlySaysHowThingsStand: Bool {
        guard !validateOnly, case .submitFacts(let command) = request.command else { return false }
        return command.facts.isEmpty && !command.isSalvage
    }
}
