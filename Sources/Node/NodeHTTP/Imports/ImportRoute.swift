import HTTPSupport

/// The routes of the import page and its API.
enum ImportRoute: Equatable {
    case list
    case state(String)
    case check(String)
    case run(String)
    case refusedRows(String)
    /// Signing in and out.
    case session
    /// The page or one of its assets, by file name.
    case file(String)
    case other

    init(_ path: ArraySlice<UInt8>) {
        let parts = path.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
            .dropFirst().map { PercentEncoding.decode($0) ?? "" }
        self = Self.match(parts)
    }

    private static func match(_ parts: [String]) -> ImportRoute {
        switch (parts.count, parts.first) {
        case (1, ""): return .file("import.html")
        case (2, "assets"): return .file(parts[1])
        case (2, "v1") where parts[1] == "imports": return .list
        case (2, "v1") where parts[1] == "session": return .session
        case (3, "v1") where parts[1] == "imports": return .state(parts[2])
        case (4, "v1") where parts[1] == "imports":
            switch parts[3] {
            case "check": return .check(parts[2])
            case "run": return .run(parts[2])
            case "refused.csv": return .refusedRows(parts[2])
            default: return .other
            }
        default: return .other
        }
    }

    /// The methods that the route supports, as the `Allow` header lists them.
    var allow: String {
        switch self {
        case .list: "GET, HEAD, POST"
        case .check, .run, .session: "POST"
        default: "GET, HEAD"
        }
    }
}
