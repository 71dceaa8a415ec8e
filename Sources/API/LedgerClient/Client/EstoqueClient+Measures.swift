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
        let answer = try await ask(query, timeout: timeout)
        return answer.statedMeasures
    }

}
