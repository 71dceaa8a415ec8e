import AgentCore
import HTTPCommon
import Ledger
import LedgerAPI
import NodeInterface

/// Counts the store's list through its agent, which orders each count among the tills' sales, also offline.
struct TillListCounter: ListCounter {
    let responder: TillResponder

    private var agent: any TillService { responder.agent }
    var location: LocationID { agent.location }

    func today() async throws(HTTPProblem) -> CountList {
        guard let list = await responder.countLists.today(at: TillResponder.now()) else {
            let detail = "the store has no list for today; it arrives once the store is online"
            throw HTTPProblem(.notReady, detail: detail)
        }
        return list
    }

    func measure(of sku: SKU) -> Measure { responder.measures[sku] }

    func level(of sku: SKU) async throws(HTTPProblem) -> StockLevel {
        let stock: AgentStock?
        do { stock = try await agent.stock(sku) } catch { throw .agentStopping }
        guard let stock else { throw HTTPProblem(Refusal.itemNotFound(sku)) }
        var level = StockLevel()
        (level.onHand, level.version) = (stock.onHand, stock.version)
        return level
    }

    func book(_ count: Count, id: RequestID) async throws(HTTPProblem) -> Bool {
        var request = TillRequest(id: id, command: .count(count))
        request.countStep = .unmoved
        switch try await responder.answer(request) {
        case .done(let receipt):
            if let day = CountListDocument(count.document)?.day {
                await responder.countLists.noteCount(of: count.lines[0].sku, for: day, in: receipt)
            }
            return true
        case .refused(.countOutdated): return false
        case .refused(let refusal): throw HTTPProblem(refusal)
        case .unavailable(let trouble): throw trouble.problem
        }
    }
}
