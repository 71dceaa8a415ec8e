import GRPCWire
import Ledger
import LedgerAPI
import NodeInterface
import SwiftProtobuf

/// How the caller of one gRPC call sees measured items: with their units, or not at all.
///
/// Use it after the read or the write, because only then does the directory include every item of the result.
struct MeasureAudience: Sendable {
    let directory: MeasureDirectory
    let isOptedIn: Bool

    /// Returns the refusal if the caller has named an item that it may not see.
    func refusal(naming skus: [SKU]) -> Problem? {
        guard !isOptedIn, !directory.isEmpty else { return nil }
        return skus.first { directory[$0].isMeasured }.map { Problem(.measuredItem($0)) }
    }

    func shown(_ result: CommandResult) -> CommandResult {
        guard !directory.isEmpty, case .answered(let answer) = result else { return result }
        return .answered(isOptedIn ? answer.labelled(measure) : answer.hidingMeasuredItems(measure))
    }

    /// Returns a response with the lines of measured items labelled or removed.
    ///
    /// With `isDocument`, it is refused if no line would be left.
    func shown<Response: Message>(
        _ response: Response,
        naming skus: [SKU],
        isDocument: Bool = false
    ) -> Result<Response, Problem> {
        if let problem = refusal(naming: skus) { return .failure(problem) }
        guard !directory.isEmpty, var message = response as? any MeasuredMessage else {
            return .success(response)
        }
        let visitor = LineVisitor(isOptedIn ? .label(measure) : .hide(measure), in: &message)
        if isDocument, let sku = visitor.soleHiddenItem {
            return .failure(Problem(.measuredItem(sku)))
        }
        guard let shown = message as? Response else {
            preconditionFailure("visiting a message's lines doesn't change its type")
        }
        return .success(shown)
    }

    /// Returns an item's record, or nil if the caller may not see it.
    ///
    /// Released agents read the catalogue with a minimum position, and may know the item from when it was sold by the
    /// piece. Such a read, `isMirror`, gets it as archived, which is the only way to stop an agent from selling it.
    func shown(_ item: Item, isMirror: Bool) -> ProtoItem? {
        guard !isOptedIn, item.measure.isMeasured else { return ProtoItem(item) }
        guard isMirror else { return nil }
        var archived = item
        (archived.state, archived.price, archived.currency) = (.archived, 0, "")
        return ProtoItem(archived)
    }

    func measure(of sku: SKU) -> Measure { directory[sku] }
}

extension LedgerServices {
    /// Returns how the caller sees measured items, and must run on the call's event loop.
    func audience(of call: GRPCServerCall) -> MeasureAudience {
        // An agent adds `false` to its own `true` when it forwards the request of a till that hasn't opted in.
        let name = APILimits.measuredMetadataName
        let hasOptedIn =
            call.header(name) != nil && call.headerList(name).allSatisfy { $0 == "true" }
        return MeasureAudience(
            directory: node.measures,
            isOptedIn: hasOptedIn || MeasuredMethods.isNew(call.path)
        )
    }

    func registerMeasures(in router: inout GRPCRouter) {
        register(ServicePath.getMeasures, ProtoGetMeasuresRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let skus = try skus(request.skus, 0...APILimits.skusPerMeasuresQueryMax)
            // The read has no items, and only brings the directory up to date.
            node.find(
                .items([]),
                consistency: node.isStoreAgent ? .stale : .linearizable,
                deadline: deadline(of: call),
                completion: reply(to: call) {
                    (_: Stamped<[Item]?>) -> Result<ProtoGetMeasuresResponse, Problem> in
                    let directory = node.measures
                    let measured =
                        skus.isEmpty
                        ? Array(directory.snapshot.bySKU.keys)
                        : Array(Set(skus.filter { directory[$0].isMeasured }))
                    var response = ProtoGetMeasuresResponse()
                    // The reply labels these lines like all others.
                    response.measures = measured.sorted().map { sku in .with { $0.sku = sku.text } }
                    return .success(response)
                }
            )
        }
    }
}
