import GRPCWire
import Ledger
import LedgerAPI

extension GRPCServerCall {
    /// Returns the error for an agent older than release 0.3.0, which would take grams for pieces.
    ///
    /// Such an agent doesn't send ``APILimits/measuredMetadataName``. Other programs that act as agents needn't send it
    /// either, so the request's id must also have the form that our agents use. An agent reads nothing until it has
    /// registered, and registers again after a failed submission, so those two commands are enough to stop it.
    func oldAgentProblem(of request: Request) -> Problem? {
        switch request.command {
        case .registerStore, .submitFacts: break
        default: return nil
        }
        guard header(APILimits.measuredMetadataName) == nil, request.id.isOfAgent else {
            return nil
        }
        return Problem(
            reason: .agentTooOld,
            message: """
                this store's agent is older than release 0.3.0, and would take grams for pieces; upgrade the agent. \
                The new release opens its data, and sends the sales that are still waiting
                """
        )
    }
}

extension RequestID {
    /// Whether the id begins with the 32 hexadecimal digits of an agent's instance and a tilde.
    fileprivate var isOfAgent: Bool {
        let instance = text.prefix(while: \.isHexDigit)
        return instance.count == 32 && text.dropFirst(32).first == "~"
    }
}
