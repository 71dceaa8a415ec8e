import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface

/// Registers one unary gRPC method for each command.
extension LedgerServices {
    func registerCommands(in router: inout GRPCRouter) {
        // `submitFacts` and `replayFact` have their own handlers.
        for method in CommandMethod.allCases where ![.submitFacts, .replayFact].contains(method) {
            router.method(method.path) { bytes throws(Problem) in
                try method.request(from: bytes.readableBytesSpan)
            } then: {
                submit($0, for: $1)
            }
        }
    }

    func submit(_ incoming: IncomingRequest, for call: GRPCServerCall) {
        if let problem = lockout(by: incoming, from: call)
            ?? call.oldAgentProblem(of: incoming.request, node.measures)
        {
            return call.fail(GRPCStatus(problem))
        }
        let handle = call.handle
        submit([incoming], by: requester(of: call), deadline: deadline(of: call)) { _, result in
            handle.run { $0.end(with: result, \.messageBytes) }
        }
    }
}

extension GRPCServerCall {
    func end(with result: CommandResult, _ bytes: (Answer) -> [UInt8]) {
        switch result {
        case .failed(let problem): fail(GRPCStatus(problem))
        case .answered(let answer):
            if case .refused(let refusal) = answer.outcome {
                fail(GRPCStatus(answer.problem(of: refusal), of: answer))
            } else {
                respond(bytes(answer))
            }
        }
    }
}

extension InvalidRequest {
    init(field: String, _ description: String) {
        self.init(violations: [FieldViolation(field: field, description: description)])
    }
}
