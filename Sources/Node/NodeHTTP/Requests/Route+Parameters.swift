/// The query parameters of each route, which both the parser and the OpenAPI document use.
extension Route {
    /// The names of the query parameters that the route accepts.
    var parameters: [String] {
        switch self {
        case .availability: Self.availabilityParameters
        case .availabilityBatch: Self.batchParameters
        case .item, .location, .offer, .reservation, .transfer, .sale, .store:
            Self.consistencyParameters
        case .itemLocations, .locations, .stores: Self.pageParameters
        case .conflicts: ["location"] + Self.pageParameters
        case .items: Self.searchParameters
        case .stock: Self.stockParameters
        case .movements: Self.movementsParameters
        case .staff(let index): StaffRoute.all[index].parameters.map(\.name)
        case .changes: Self.feedParameters
        case .changesPoll: Self.feedParameters + ["wait"]
        default: []
        }
    }

    /// The filters of `/v1/movements` that can't be combined with each other, or with `sku` and `location`.
    static let subjects = ["reservation", "document", "request", "sale", "transfer"]

    private static let consistencyParameters = ["consistency", "max_staleness", "min_position"]
    private static let availabilityParameters = ["sku", "location"] + consistencyParameters
    private static let batchParameters = ["location"] + consistencyParameters
    private static let pageParameters = ["page_size", "page_token"] + consistencyParameters
    private static let searchParameters =
        ["q", "sku_prefix", "match", "attribute", "sort", "facets", "product", "group"]
        + pageParameters
    private static let stockParameters = ["as_of"] + consistencyParameters
    private static let feedParameters = ["sku", "location", "mode", "after"]
    private static let movementsParameters =
        ["sku", "location"] + subjects + ["from", "until", "order"] + pageParameters
}
