package import HTTPCommon
import HTTPSupport
package import Ledger
package import LedgerQueries
import NIOCore
package import NodeInterface

/// The parsed and validated query parameters of a read.
///
/// Parsing is strict: an unknown, repeated or ineffective parameter is an error. A misspelt `max_stalness` therefore
/// can't silently allow data of any age.
package struct ReadQuery: Sendable {
    package private(set) var skus: [SKU] = []
    package private(set) var location: LocationID?
    package private(set) var attributes: [String] = []
    /// The locations of the parameter `level_at`, which may be repeated.
    package private(set) var levelLocations: [LocationID] = []
    /// The unparsed values of route-specific parameters, by name.
    package private(set) var others: [String: String] = [:]
    private var consistencyName: String?
    private var maxStaleness: TimeAmount?
    private var minPosition: Position?

    /// Parses a target's query string, accepting only the parameters that its route allows.
    package init(_ target: RequestTarget, _ limits: HTTPLimits) throws(HTTPProblem) {
        for pair in QueryParameters(target.query) {
            guard let name = pair.name else {
                throw .invalidQuery("a parameter's name is not percent-encoded UTF-8")
            }
            if name == Parameter.measured { continue }
            guard target.route.parameterNames.contains(name) else {
                if target.route.ignoresUnknownParameters { continue }
                if name.isEmpty { throw .invalidQuery("a parameter has no name before its =") }
                throw .invalid(name, "is not a parameter of this resource")
            }
            guard let value = pair.value else {
                throw .invalid(name, "is not percent-encoded UTF-8")
            }
            switch name {
            case "sku":
                try add(sku: value, max: target.route == .availability ? limits.skusMax : 1)
            case "location":
                try Self.once(location == nil, name)
                location = try Parameter.identifier(value, name)
            case "attribute": attributes.append(value)
            case "level_at": levelLocations.append(try Parameter.identifier(value, name))
            case "consistency":
                try Self.once(consistencyName == nil, name)
                consistencyName = value
            case "max_staleness":
                try Self.once(maxStaleness == nil, name)
                maxStaleness = try Parameter.staleness(value, name)
            case "min_position":
                try Self.once(minPosition == nil, name)
                minPosition = try Parameter.position(value, name)
            default:
                try Self.once(others[name] == nil, name)
                others[name] = value
            }
        }
    }

    /// Returns the requested page size, or the default.
    package func pageSize(_ limits: HTTPLimits) throws(HTTPProblem) -> Int {
        guard let text = others["page_size"] else { return limits.pageSizeDefault }
        guard text.utf8.allSatisfy({ (0x30...0x39).contains($0) }), let size = Int(text),
            (1...limits.pageSizeMax).contains(size)
        else { throw .invalid("page_size", "must be 1 to \(limits.pageSizeMax)") }
        return size
    }

    /// Returns an optional parameter's value, which must be one of `choices`.
    package func choice(_ name: String, of choices: [String]) throws(HTTPProblem) -> String? {
        guard let choice = others[name], !choices.contains(choice) else { return others[name] }
        throw .invalid(name, "must be one of \(choices.joined(separator: ", "))")
    }

    /// Returns the case that an optional parameter names.
    package func choice<Choice: CaseIterable & RawRepresentable<String>>(
        _ name: String
    ) throws(HTTPProblem) -> Choice? {
        try choice(name, of: Choice.allCases.map(\.rawValue)).flatMap(Choice.init(rawValue:))
    }

    /// Returns the identifier in an optional parameter.
    package func identifier<ID: ClientIdentifier>(_ name: String) throws(HTTPProblem) -> ID? {
        guard let text = others[name] else { return nil }
        return try Parameter.identifier(text, name) as ID
    }

    /// Returns the time in an optional parameter.
    package func time(_ name: String) throws(HTTPProblem) -> LogTime? {
        guard let text = others[name] else { return nil }
        guard let time = LogTime(parameter: text) else {
            throw .invalid(name, "must be a time like 2026-11-25T18:00:00Z")
        }
        return time
    }

    /// Returns the attributes by which a search filters.
    package func searchAttributes() throws(HTTPProblem) -> [String] {
        guard attributes.count <= ItemSearch.attributesMax,
            attributes.allSatisfy({ $0.utf8.contains(UInt8(ascii: ":")) })
        else {
            throw .invalid(
                "attribute",
                "must be name:value, at most \(ItemSearch.attributesMax) times"
            )
        }
        return attributes
    }

    /// Returns the requested consistency, which is `stale` by default.
    package func consistency() throws(HTTPProblem) -> Consistency {
        let consistencyName = consistencyName ?? "stale"
        if maxStaleness != nil, consistencyName != "bounded" {
            throw .invalid("max_staleness", "can only be used with consistency=bounded")
        }
        if minPosition != nil, consistencyName != "session" {
            throw .invalid("min_position", "can only be used with consistency=session")
        }
        switch consistencyName {
        case "stale": return .stale
        case "linearizable": return .linearizable
        case "bounded":
            guard let maxStaleness else {
                throw .invalid("max_staleness", "is required with consistency=bounded")
            }
            return .bounded(maxStaleness: maxStaleness)
        case "session":
            guard let minPosition else {
                throw .invalid("min_position", "is required with consistency=session")
            }
            return .session(minPosition: minPosition)
        default:
            throw .invalid("consistency", "must be stale, bounded, session or linearizable")
        }
    }

    private mutating func add(sku text: String, max: Int) throws(HTTPProblem) {
        guard skus.count < max else {
            throw .invalid("sku", "is given too often; the limit is \(max)")
        }
        guard let sku = SKU(text) else { throw .invalid("sku", SKU.rule.words) }
        skus.append(sku)
    }

    private static func once(_ isFirst: Bool, _ name: String) throws(HTTPProblem) {
        if !isFirst { throw .invalid(name, "is given more than once") }
    }
}

extension Parameter {
    /// Parses the `as_of` parameter, which is a position or a time.
    package static func moment(_ text: String) throws(HTTPProblem) -> AsOf {
        if let position = UInt64(text), text.utf8.allSatisfy({ (0x30...0x39).contains($0) }) {
            return .position(Position(position))
        }
        if let time = LogTime(parameter: text) { return .time(time) }
        throw .invalid("as_of", "must be a position, or a time like 2026-11-25T18:00:00Z")
    }
}

extension LogTime {
    /// Parses a time in a query, where the `+` of an offset that people type arrives as a space.
    fileprivate init?(parameter text: String) {
        self.init(rfc3339: String(text.map { $0 == " " ? "+" : $0 }))
    }
}
