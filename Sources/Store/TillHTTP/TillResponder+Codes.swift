import AgentCore
import Barcodes
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NodeInterface

extension TillResponder {
    /// Adds a barcode to an item, which is forwarded to the cluster because only it can check for duplicates.
    func attachCode(_ value: BodyValue, id: RequestID) async throws -> Reply {
        let (code, units, sku): (String, Int64, SKU) = try BodyMembers.parse(value) {
            ($0.text("code"), $0.integer(ifAny: "units") ?? 1, $0.identifier("sku"))
        }
        var edit = UpsertItem(sku: sku, title: "", fields: units == 1 ? .barcodes : .cases)
        guard try await agent.scanned(code).barcode.scaleLabel == nil else {
            throw HTTPProblem.invalid(
                "code",
                "is a scale's label for one package; give the item a scale code instead"
            )
        }
        edit.addsCodes = true
        if units == 1 { edit.barcodes = [code] } else { edit.cases = ["\(code)=\(units)"] }
        let answer = try await sendToCluster(edit.command, id: id, ifOffline: "add the barcode")
        return .json(["position": .number(answer.position.rawValue)])
    }
}
