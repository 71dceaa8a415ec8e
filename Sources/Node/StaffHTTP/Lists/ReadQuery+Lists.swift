import HTTPCommon
import Ledger
import LedgerAPI
import LedgerQueries
import NodeRoutes

/// Parses the parameters of each list.
extension ReadQuery {
    func productList() throws(HTTPProblem) -> ProductList {
        try checkAlone("sku", without: ["q", "state", "sort", "product", "group", "page_token"])
        guard skus.isEmpty || attributes.isEmpty else {
            throw .invalid("attribute", "can't be combined with sku")
        }
        let state = try choice("state", of: ["active", "archived", "all"]) ?? "active"
        var search = ItemSearch(text: searchText, includesArchived: state != "active")
        search.includesActive = state != "archived"
        search.isForgiving = searchText != nil
        search.attributes = try searchAttributes()
        search.sort = try choice("sort")
        search.product = others["product"]
        search.groupsProducts = try choice("group", of: ["product"]) != nil
        guard levelLocations.count <= ProductList.itemizedMax else {
            throw .invalid(
                "level_at",
                "is given too often; the limit is \(ProductList.itemizedMax)"
            )
        }
        var list = ProductList(sku: skus.first, search: search)
        list.itemized = levelLocations
        return list
    }

    func levelList() throws(HTTPProblem) -> LevelList {
        try checkAlone("sku", without: ["q"])
        return LevelList(
            sku: skus.first,
            text: searchText,
            filter: try choice("filter"),
            moment: try others["as_of"].map(Parameter.moment)
        )
    }

    func levelHistory() throws(HTTPProblem) -> LevelHistory {
        guard let sku = skus.first else { throw .invalid("sku", "is required") }
        // The query itself refuses a number that is out of range, and states the range.
        let points = others["points"].map { Int($0) ?? 0 } ?? 60
        return LevelHistory(
            sku: sku,
            from: try time("from"),
            until: try time("until"),
            points: points
        )
    }

    func movementList() throws(HTTPProblem) -> MovementList {
        let kinds = JournalRow.Kind.allCases
        let word = try choice("kind", of: kinds.map(\.word))
        var list = MovementList(sku: skus.first)
        list.from = try time("from")
        list.until = try time("until")
        list.kind = kinds.first { $0.word == word }
        list.changesOnHand = try choice("bucket", of: ["on_hand"]) != nil
        return list
    }

    func orderList() throws(HTTPProblem) -> OrderList {
        try checkAlone("number", without: ["state", "filter", "page_token"])
        try checkAlone("filter", without: ["state"])
        if let text = others["number"] {
            return OrderList(
                .numbered(try Parameter.identifier(OrderNumber.trimmed(text), "number"))
            )
        }
        if let filter: OrderList.Filter = try choice("filter") { return OrderList(.only(filter)) }
        return OrderList(try choice("state", of: ["open", "closed"]) == "closed" ? .closed : .open)
    }

    func transferList() throws(HTTPProblem) -> TransferList {
        try checkAlone("transfer", without: ["state", "page_token"])
        if let id: TransferID = try identifier("transfer") { return TransferList(.all, id: id) }
        return TransferList(try choice("state") ?? .open)
    }

    /// The parameter `q`, or nil if it is blank, as an empty search box sends it.
    private var searchText: String? {
        others["q"].flatMap { $0.allSatisfy { $0 == " " } ? nil : $0 }
    }

    /// Throws if a parameter that selects one record comes with one that would have no effect.
    private func checkAlone(_ name: String, without names: [String]) throws(HTTPProblem) {
        let isGiven = name == "sku" ? !skus.isEmpty : others[name] != nil
        guard isGiven, let other = names.first(where: { others[$0] != nil }) else { return }
        throw .invalid(other, "can't be combined with \(name)")
    }
}
