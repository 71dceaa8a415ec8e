import JSON

extension StaffRoute {
    static let reports: [StaffRoute] = []
}

extension OpenAPI {
    static let reports: JSONValue = [:]
}
