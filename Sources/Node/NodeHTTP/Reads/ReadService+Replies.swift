import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface

extension ReadService {
    /// Builds the reply for a read's result, with its staleness bound advanced to the current time.
    func reply(to request: ReadRequest, with result: ReadResult) -> Reply {
        switch result.outcome {
        case .failed(let failure): return reply(to: failure)
        case .refused(let problem): return problem.reply
        case .document(let document, let missing):
            let freshness = Freshness(stamp: document.stamp, since: result.at)
            if let refusal = refusal(of: request.consistency, freshness) { return refusal }
            guard let body = document.value else { return Self.notFound(missing, freshness) }
            return representation(body, request, freshness)
        case .items(let items):
            let freshness = Freshness(stamp: items.stamp, since: result.at)
            if let refusal = refusal(of: request.consistency, freshness) { return refusal }
            return success(request, items.value, freshness)
        case .located(let items, let location):
            let stamp = location.value == nil ? location.stamp : items.stamp
            let freshness = Freshness(stamp: stamp, since: result.at)
            if let refusal = refusal(of: request.consistency, freshness) { return refusal }
            if location.value == nil { return Self.notFound(.locationNotFound, freshness) }
            return success(request, items.value, freshness)
        }
    }

    /// Returns a `STALE` error if the staleness bound has grown past a bounded read's limit by the time of the reply.
    func refusal(of consistency: Consistency, _ freshness: Freshness) -> Reply? {
        consistency.failure(atStaleness: freshness.staleness(at: .now())).map { reply(to: $0) }
    }

    private func success(
        _ request: ReadRequest,
        _ views: [ItemView?],
        _ freshness: Freshness
    ) -> Reply {
        precondition(
            views.count == request.skus.count,
            "the node returns one entry for each requested SKU"
        )
        var body = ByteBuffer()
        if case .availability(let skus, let location) = request.resource {
            body.writeAvailability(
                of: skus,
                views: views,
                at: location,
                watermark: freshness.stamp.watermark
            )
            return representation(body, request, freshness)
        }
        guard let view = views.first, let view else {
            return Self.notFound(.itemNotFound, freshness)
        }
        switch request.resource {
        case .item: body.writeItem(view)
        case .itemLocations(_, let page):
            body.writeLocations(of: view, page, watermark: freshness.stamp.watermark)
        case .stock(let location, let sku):
            // If the location has never stocked the item, every quantity is zero.
            let level = view.level(at: location)?.level ?? StockLevel()
            body.writeStock(level, sku: sku, at: location, measures: node.measures)
            body.writeStaticString("\n")
        default: preconditionFailure("documents and lists arrive as encoded bodies")
        }
        return representation(body, request, freshness)
    }

    private func representation(
        _ body: ByteBuffer,
        _ request: ReadRequest,
        _ freshness: Freshness
    ) -> Reply {
        var reply = Reply(status: 200, contentType: "application/json", body: body)
        reply.freshness = freshness
        if request.isCacheable {
            reply.tag = EntityTag(of: body)
            if request.isShared, request.consistency == .stale { reply.caching = .moment }
        }
        reply.isCompressible = true
        // A hold's expiry is in the ledger's time, which may differ from the wall clock, so send that time too.
        if case .reservation = request.resource, let time = node.status.clocks.ledgerTime {
            reply.fields.append(("estoque-ledger-time", time.rfc3339))
        }
        return reply
    }

    private static func notFound(_ reason: Reason, _ freshness: Freshness) -> Reply {
        var reply = HTTPProblem(reason).reply
        reply.freshness = freshness
        return reply
    }
}
