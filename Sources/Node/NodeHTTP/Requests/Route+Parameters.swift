/// What may be asked of each resource; the description of the API lists the same.
extension Route {
    /// The names that its query may have.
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
        case .changes: Self.feedParameters
        case .changesPoll: Self.feedParameters + ["wait"]
        default: []
        }
    }

    /// The subjects of movements, of which one is asked for, or an item and a location together.
    static let subjects = ["reservation", "document", "request", "sale", "transfer"]

    private static let consistencyParameters = ["consistency", "max_staleness", "min_position"]
    private static let availabilityParameters = ["sku", "location"] + consistencyParameters
    private static let batchParameters = ["location"] + consistencyParameters
    private static let pageParameters = ["page_size", "page_token"] + consistencyParameters
    private static let searchParameters =
        ["q", "sku_prefix", "match", "attribute", "sort", "facets"] + pageParameters
    private static let stockParameters = ["as_of"] + consistencyParameters
    private static let feedParameters = ["sku", "location", "mode", "after"]
    private static let movementsParameters =
        ["sku", "location"] + subjects + ["from", "until", "order"] + pageParameters
}
