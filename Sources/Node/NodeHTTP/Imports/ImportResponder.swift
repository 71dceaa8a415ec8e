import HTTPCommon
import HTTPSupport
import NIOCore
import NIOHTTP1
import WebAssets

/// Serves the staff address: the import page with its API, the stores' write routes, and the routes about orders.
final class ImportResponder: HTTPResponder {
    private let service: any ImportService
    private let writes: WriteResponder
    private let orders: OrderResponder
    private let session: SessionResponder
    private let isLocal: Bool
    private let pages = PageResponder()

    init(
        service: any ImportService,
        writes: WriteResponder,
        orders: OrderResponder,
        session: SessionResponder,
        isLocal: Bool
    ) {
        self.service = service
        self.writes = writes
        self.orders = orders
        self.session = session
        self.isLocal = isLocal
    }

    func respond(to request: HTTPRequest) async throws -> HTTPResponse {
        do {
            return try await answer(request)
        } catch let problem as HTTPProblem {
            return problem.reply.response(isShared: false)
        } catch let refusal as ImportRefusal {
            return HTTPProblem(refusal).reply.response(isShared: false)
        }
    }

    private func answer(_ request: HTTPRequest) async throws -> HTTPResponse {
        try LocalHost.check(request[header: "host"], isLocal: isLocal)
        let path = request.head.uri
        let target = RequestTarget(path)
        if target.route.isShopWrite {
            let reply = await writes.respond(to: request, target)
            return reply.response(isShared: false)
        }
        if target.route.isAboutOrders {
            let reply = await orders.respond(to: request, target)
            return reply.response(isShared: false)
        }
        let bytes = Array(path.utf8)
        let mark = bytes.firstIndex(of: UInt8(ascii: "?")) ?? bytes.endIndex
        let route = ImportRoute(bytes[..<mark])
        if route == .other { throw HTTPProblem.notFound }
        guard route.allow.contains(request.method.rawValue) else {
            throw HTTPProblem.methodNotAllowed(allow: route.allow)
        }
        if request.method == .POST {
            try SameOrigin.check(request)
        }
        switch route {
        case .file(let name): return pages.respond(to: request, file: name)
        case .session:
            return await session.respond(to: request).response(isShared: false)
        default:
            let caller = try session.authorizer.map { try ImportCaller(request, $0) }
            let query = try Self.query(bytes[mark...].dropFirst())
            return try await answer(request, route, query, of: caller)
        }
    }

    private func answer(
        _ request: HTTPRequest,
        _ route: ImportRoute,
        _ query: [String: String],
        of caller: ImportCaller?
    ) async throws -> HTTPResponse {
        switch route {
        case .list where request.method == .POST: return try await take(request, query, by: caller)
        case .list: return json(await service.list(for: caller))
        case .state(let id): return json(try await service.state(of: id, for: caller))
        case .check(let id): return json(try await service.check(id, query, by: caller))
        case .run(let id): return json(try await service.run(id, by: caller))
        case .refusedRows(let id):
            var reply = Reply(
                status: 200,
                contentType: "text/csv; charset=utf-8",
                body: try await service.refusedRows(of: id, for: caller)
            )
            reply.fields.append(("content-disposition", "attachment; filename=\"refused.csv\""))
            return reply.response(isShared: false)
        case .session, .file, .other: throw HTTPProblem.notFound
        }
    }

    private func take(
        _ request: HTTPRequest,
        _ query: [String: String],
        by caller: ImportCaller?
    ) async throws -> HTTPResponse {
        guard let name = query["name"], let kind = query["kind"] else {
            throw HTTPProblem.invalidQuery("the query parameters name and kind are required")
        }
        let upload = try await service.take(name, kind: kind, by: caller)
        do {
            while let chunk = try await request.nextBodyChunk() { try await upload.write(chunk) }
            return json(try await upload.finish(), status: 201)
        } catch {
            await upload.abandon()
            throw error
        }
    }

    private func json(_ text: String, status: Int = 200) -> HTTPResponse {
        Reply(status: status, contentType: "application/json", body: ByteBuffer(string: text))
            .response(isShared: false)
    }

    private static func query(_ bytes: ArraySlice<UInt8>) throws(HTTPProblem) -> [String: String] {
        var values: [String: String] = [:]
        for pair in QueryParameters(bytes) {
            guard let name = pair.name, let value = pair.value,
                values.updateValue(value, forKey: name) == nil
            else {
                throw HTTPProblem.invalidQuery(
                    "each parameter must be given only once, as percent-encoded UTF-8"
                )
            }
        }
        return values
    }
}
