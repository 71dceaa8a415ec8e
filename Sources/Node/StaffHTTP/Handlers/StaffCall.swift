import Access
import CSVText
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeInterface
import NodeRoutes

/// A request to a route for staff whose caller has the route's permission, with all that the route's handler may use.
struct StaffCall: Sendable {
    let request: HTTPRequest
    let target: RequestTarget
    let query: ReadQuery
    /// The caller's grant, or nil if access control is off.
    let grant: AccessGrant?
    let authorizer: Authorizer?
    let node: any LedgerNode
    let services: StaffServices
    let limits: HTTPLimits
    let log: RequestLog?

    var origin: RequestOrigin { RequestOrigin(request) }

    var measures: MeasureDirectory { node.measures }

    /// The name that the journal records for the caller.
    var actor: Ledger.Actor { grant?.name ?? Ledger.Actor(unchecked: "staff") }

    var queries: any LedgerQueryService {
        get throws(HTTPProblem) {
            guard let queries = node as? any LedgerQueryService else {
                throw HTTPProblem(.notReady)
            }
            return queries
        }
    }

    /// Parses the identifier at the path's `{name}`, and throws 404 if it is malformed.
    func path<Name: ClientIdentifier>(_ name: String) throws(HTTPProblem) -> Name {
        guard let value = Name(try pathText(name)) else { throw .notFound }
        return value
    }

    /// Returns the decoded text at the path's `{name}`.
    func pathText(_ name: String) throws(HTTPProblem) -> String {
        guard let index = target.route.pathParameters.firstIndex(of: name) else {
            preconditionFailure("the route's path has no parameter \(name)")
        }
        guard let text = PercentEncoding.decode(target.segments[index]) else { throw .notFound }
        return text
    }

    /// Reads the JSON body, and throws if the request is cross-origin.
    func body() async throws(HTTPProblem) -> BodyValue {
        try request.checkSendsJSON()
        return try BodyValue.read(try await request.body(upTo: limits.bodyBytesMax))
    }

    /// Throws 403 unless the caller's role allows the task.
    func checkAllows(_ task: StaffTask) throws(HTTPProblem) {
        guard let grant, !grant.allows(task) else { return }
        authorizer?.recordDenial(.role, of: grant, target.route.label, from: origin)
        throw HTTPProblem(.roleForbids(grant))
    }

    // MARK: Locations

    /// The locations to which the caller is limited, or nil if it has no such limit.
    var scope: [LocationID]? { grant?.scope }

    /// Throws 403 if the location is outside the caller's scope.
    func checkReaches(_ location: LocationID) throws(HTTPProblem) {
        guard let grant, !grant.reaches(location) else { return }
        authorizer?.recordDenial(.storeScope, of: grant, target.route.label, from: origin)
        throw HTTPProblem(.outOfScope(grant))
    }

    /// Returns the locations that a list covers: the parameter `location`, or else the caller's ``scope``.
    func locations() throws(HTTPProblem) -> [LocationID]? {
        guard let location = query.location else { return scope }
        try checkReaches(location)
        return [location]
    }

    // MARK: Reads

    /// Returns the position that the database must have reached to give the requested consistency, or nil for any.
    func minPosition() async throws(HTTPProblem) -> Position? {
        switch try query.consistency() {
        case .stale, .bounded: return nil
        case .session(let position): return position
        case .linearizable: return try await position(.linearizable)
        }
    }

    /// Waits until the node's state has this consistency, and returns its position.
    func position(_ consistency: Consistency) async throws(HTTPProblem) -> Position {
        let read = await node.items([], consistency, .now() + limits.readTimeout)
        return try read.mapError { HTTPProblem(QueryFailure.read($0)) }.get().stamp.position
    }

    /// Returns a row of the node's state, or nil if it doesn't exist.
    func find<Row>(
        _ lookup: Lookup<Row>,
        _ consistency: Consistency
    ) async throws(HTTPProblem) -> Row? {
        let read = await withCheckedContinuation { continuation in
            node.find(lookup, consistency: consistency, deadline: .now() + limits.readTimeout) {
                continuation.resume(returning: $0)
            }
        }
        return try read.mapError { HTTPProblem(QueryFailure.read($0)) }.get().value
    }

    /// Whether the parameter `format` requests a CSV file.
    var wantsCSV: Bool {
        get throws(HTTPProblem) {
            _ = try query.choice("language") as ExportLanguage?
            return try query.choice("format", of: ["json", "csv"]) == "csv"
        }
    }

    typealias SendRecords = @Sendable ([[String]]) async throws -> Void

    /// Returns a response that sends a CSV file in chunks, one for each batch of records that `produce` sends.
    ///
    /// If `produce` throws, that is logged and the connection breaks, so a client can't take a part for the whole.
    func csv(
        named name: String,
        headings: [String],
        _ produce: @escaping @Sendable (SendRecords) async throws -> Void
    ) -> HTTPResponse {
        let readable = ReadableExport(named: name, headings: headings, self)
        return .csv(
            .stream { [log, origin, uri = request.head.uri] send in
                do {
                    let header = readable?.header ?? [headings].csv
                    try await send(ByteBuffer(bytes: CSVRecord.byteOrderMark + header))
                    try await produce { records in
                        try Task.checkCancellation()
                        guard !records.isEmpty else { return }
                        let lines = try await readable?.lines(of: records) ?? records.csv
                        try await send(ByteBuffer(bytes: lines))
                    }
                } catch {
                    log?.brokeOff(uri, by: error, from: origin)
                    throw error
                }
            },
            named: name
        )
    }
}

extension [[String]] {
    /// The records as lines of a CSV file.
    var csv: [UInt8] { reduce(into: []) { CSVRecord.append($1, to: &$0) } }
}

extension HTTPResponse {
    static func json(_ value: JSONValue, stamp: ReadStamp? = nil) -> HTTPResponse {
        json(ByteBuffer(bytes: value.bytes), stamp: stamp)
    }

    /// Returns a JSON response, whose headers give the stamp's position and staleness bound.
    static func json(_ body: ByteBuffer, stamp: ReadStamp? = nil) -> HTTPResponse {
        var reply = Reply(status: 200, contentType: "application/json", body: body)
        if body.readableBytesView.last != UInt8(ascii: "\n") { reply.body.writeStaticString("\n") }
        reply.freshness = stamp.map { Freshness(stamp: $0, since: .now()) }
        return reply.response(isShared: false)
    }

    /// Returns a CSV file that browsers save under `name`, which must be plain ASCII and not a user's text.
    static func csv(_ body: ByteBuffer, named name: String) -> HTTPResponse {
        csv(.bytes(body), named: name)
    }

    fileprivate static func csv(_ body: Body, named name: String) -> HTTPResponse {
        HTTPResponse(
            status: 200,
            headers: [
                "content-type": "text/csv; charset=utf-8", "cache-control": "no-store",
                "x-content-type-options": "nosniff",
                "content-disposition": "attachment; filename=\"\(name)\"",
            ],
            body: body
        )
    }
}
