import GRPCWire
import Ledger
import LedgerAPI
import NodeInterface

/// Gives a store's agent each item's first SKU, by which it keeps its rows, and leaves other callers the present one.
struct ItemNaming: Sendable {
    /// The node's directory, or nil if the caller is no agent.
    fileprivate let directory: MeasureDirectory?

    func callAsFunction<Value>(_ value: Value) -> Value {
        directory?.renames.storing(value) ?? value
    }

    func callAsFunction(_ result: CommandResult) -> CommandResult {
        guard let directory, case .answered(let answer) = result else { return result }
        return .answered(answer.withFirstSKUs(directory.renames))
    }
}

extension LedgerServices {
    /// Returns the naming for a call's results, and must run on the call's event loop.
    func naming(for call: GRPCServerCall) -> ItemNaming {
        ItemNaming(directory: call.wantsFirstSKUs ? node.measures : nil)
    }
}

extension GRPCServerCall {
    var wantsFirstSKUs: Bool { header(APILimits.firstSKUsMetadataName) != nil }
}
