import GRPCWire
import Ledger
import LedgerAPI
import NodeInterface

extension GRPCServerCall {
    /// Returns the error for an agent that would take grams for pieces, or a renamed item for a second one.
    ///
    /// Such an agent lacks a header. Other programs that act as agents needn't send those either, so the request's id
    /// must also have the form that our agents use. An agent reads nothing until it has registered, and registers again
    /// after a failed call, so these commands are enough to stop it.
    func oldAgentProblem(of request: Request, _ directory: MeasureDirectory) -> Problem? {
        switch request.command {
        case .registerStore, .submitFacts, .grantAllotment: break
        default: return nil
        }
        let fault: String
        if header(APILimits.measuredMetadataName) == nil {
            fault = "0.3.0, and would take grams for pieces"
        } else if !directory.renames.isEmpty, !wantsFirstSKUs {
            fault = "0.4.0, and can't follow an item's change of SKU or unit"
        } else {
            return nil
        }
        guard request.id.isOfAgent else { return nil }
        return Problem(
            reason: .agentTooOld,
            message: """
                this store's agent is older than release \(fault); upgrade the agent. \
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
