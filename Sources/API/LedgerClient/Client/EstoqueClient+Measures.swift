import GRPCWire
public import Ledger
import LedgerAPI

/// The units of items that are sold by weight, length or volume.
extension EstoqueClient {
    /// Returns the measures of any number of items, including every change acknowledged before the call.
    ///
    /// An unknown item counts as sold by the piece. A store's agent answers from its mirror.
    public func measures(
        of skus: some Sequence<SKU>,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Measures {
        var rest = Array(Set(skus))[...]
        var measures = Measures()
        while !rest.isEmpty {
            let chunk = rest.prefix(APILimits.skusPerMeasuresQueryMax)
            rest.removeFirst(chunk.count)
            let found = try await askForMeasures(chunk.map(\.text), timeout)
            for (sku, measure) in found.bySKU { measures[sku] = measure }
        }
        return measures
    }

    /// Returns the measures of all measured items.
    public func allMeasures(timeout: Duration? = nil) async throws(EstoqueError) -> Measures {
        try await askForMeasures([], timeout)
    }

    private func askForMeasures(
        _ skus: [String],
        _ timeout: Duration?
    ) async throws(EstoqueError) -> Measures {
        var query = ProtoGetMeasuresRequest()
        query.skus = skus
        do {
            let answer: ProtoGetMeasuresResponse =
                try await ask(ServicePath.getMeasures, query, timeout: timeout)
            return answer.statedMeasures
        } catch {
            // Nodes and agents of releases up to 0.2.0 neither show nor move a measured item.
            guard error.code == .unimplemented else { throw error }
            return Measures()
        }
    }

    /// Sends another program's request, which may move measured items only if that program has opted in.
    package func forward(
        _ request: Request,
        timeout: Duration?
    ) async throws(EstoqueError) -> Answer {
        try request.checkIsCommand()
        return try await send(
            CommandMethod(request.command),
            request.methodBytes,
            request.id,
            timeout,
            metadata: request.handlesMeasured ? [:] : [APILimits.measuredMetadataName: "false"]
        )
    }
}
