import AgentCore
import Doubles
import Ledger
import LedgerModel

/// Generates tills' counts, and checks those from a count list.
extension AgentWorld {
    /// Half of the counts come from a list, and begin at the cluster's stock, which the store may have left behind.
    func countRequest(of sku: SKU, at agent: SimulatedAgent, id: RequestID) -> TillRequest {
        let counted = Quantity(chance.number(in: 0...40))
        var line = CountLine(sku: sku, location: agent.location, counted: counted, book: 0)
        guard counted % 2 == 1, let item = cluster.state.itemKey(sku),
            let location = cluster.state.locationKey(agent.location)
        else {
            return TillRequest(
                id: id,
                command: .count(Count(lines: [line])),
                countsAgainstBook: true
            )
        }
        line.book = cluster.state.level(LevelKey(location: location, item: item)).onHand
        var request = TillRequest(id: id, command: .count(Count(lines: [line])))
        request.countStep = .unmoved
        return request
    }

    /// A count from a list that is booked leaves exactly the counted units, so it has subtracted no sale twice.
    func checkListCount(of receipt: TillReceipt, for request: TillRequest) throws(Violation) {
        guard request.countStep == .unmoved, case .count(let count) = request.command,
            receipt.lines.map(\.onHand) != count.lines.map(\.counted)
        else { return }
        throw Violation(
            .answers,
            "the count \(request.id) left other stock than it found: \(receipt)"
        )
    }
}
