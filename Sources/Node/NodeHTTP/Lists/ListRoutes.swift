import JSON

extension StaffRoute {
    static let lists: [StaffRoute] = []
}

extension OpenAPI {
    static let lists: JSONValue = [:]
}
