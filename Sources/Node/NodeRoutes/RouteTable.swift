package import NIOHTTP1
import WebAssets

/// Finds the route of a request among a list of routes.
package struct RouteTable: Sendable {
    /// The patterns, grouped by ``group(of:)``, so that a request is compared with only a few.
    private var groups: [[(route: Route, path: [UInt8])]] = Array(repeating: [], count: 256)

    /// Creates a table, in which an earlier route takes precedence.
    package init(_ routes: [Route]) {
        for route in routes where route.kind != .page {
            let path = Array(route.path.utf8)
            precondition(!path.prefix(5).contains(UInt8(ascii: "{")), "a path starts with a name")
            groups[Self.group(of: path[...])].append((route, path))
        }
    }

    /// Returns a path's fifth byte, which is the first after `/v1/`.
    private static func group(of path: ArraySlice<UInt8>) -> Int {
        path.count > 4 ? Int(path[path.startIndex + 4]) : 0
    }

    /// Parses the target of a request line: a path, or an absolute `http` URL (RFC 9112, 3.2.2).
    ///
    /// The method decides between routes that have the same path.
    package func target(_ text: String, method: HTTPMethod) -> RequestTarget {
        let whole = Self.withoutOrigin(Array(text.utf8)[...])
        let path = whole.prefix { $0 != UInt8(ascii: "?") }
        let query = whole[path.endIndex...].dropFirst()
        var first: RequestTarget?
        for pattern in groups[Self.group(of: path)] {
            guard let segments = Self.match(path, with: pattern.path) else { continue }
            let target = RequestTarget(route: pattern.route, segments: segments, query: query)
            if pattern.route.supports(method) { return target }
            first = first ?? target
        }
        if let first { return first }
        if let name = PageFiles.page(at: path) {
            return RequestTarget(route: .page, segments: [name], query: query)
        }
        let files = "/assets/".utf8
        return path.starts(with: files)
            ? RequestTarget(route: .pageFile, segments: [path.dropFirst(files.count)], query: query)
            : RequestTarget(route: .other, segments: [], query: query)
    }

    /// Returns the methods of all routes with this route's path, as the `Allow` header lists them.
    package func allow(_ route: Route) -> String {
        let methods =
            [route.method]
            + groups.joined().filter { $0.route.path == route.path }.map(\.route.method)
        return (methods.contains(.GET) ? "GET, HEAD, " : "")
            + (methods.contains(.POST) ? "POST, " : "") + "OPTIONS"
    }

    /// Returns the values of the pattern's `{parameters}`, none of which may be empty, or nil if the path differs.
    private static func match(
        _ path: ArraySlice<UInt8>,
        with pattern: [UInt8]
    ) -> [ArraySlice<UInt8>]? {
        var values: [ArraySlice<UInt8>] = []
        var (next, expected) = (path.startIndex, 0)
        while expected < pattern.count {
            if pattern[expected] == UInt8(ascii: "{") {
                let value = path[next...].prefix { $0 != UInt8(ascii: "/") }
                guard !value.isEmpty else { return nil }
                values.append(value)
                next = value.endIndex
                expected = pattern[expected...].firstIndex(of: UInt8(ascii: "/")) ?? pattern.count
            } else {
                guard next < path.endIndex, path[next] == pattern[expected] else { return nil }
                next += 1
                expected += 1
            }
        }
        return next == path.endIndex ? values : nil
    }

    private static func withoutOrigin(_ target: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        guard target.first != UInt8(ascii: "/") else { return target }
        for scheme in ["http://", "https://"] where target.starts(with: scheme.utf8) {
            let origin = target.dropFirst(scheme.utf8.count)
            let end = origin.firstIndex { $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "?") }
            return end.map { origin[$0...] } ?? []
        }
        return target
    }
}
