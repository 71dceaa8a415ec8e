import Hummingbird
import Ledger
import LedgerAPI
import NIOCore
import Replica

/// Signs people in on pages, and out again.
struct SessionResponder {
    /// Nil where everybody may do everything.
    let doorkeeper: Doorkeeper?
    let cookie: SessionCookie
    /// Whether this server itself speaks TLS.
    let isSecure: Bool

    private static let bodyBytesMax = 1_024

    func respond(to request: Hummingbird.Request) async -> Reply {
        do throws(Problem) {
            guard request.method == .post else { throw .methodNotAllowed(.session) }
            try SameOrigin.check(request.headers, authority: request.head.authority)
            // What a form of another page can't send.
            guard request.headers[.contentType]?.hasPrefix("application/json") == true else {
                throw Problem(.unsupportedMediaType)
            }
            let text = try await Self.token(of: request)
            guard !text.isEmpty else { return reply(to: request, nil, nil) }
            guard let token = BearerToken(text),
                let grant = doorkeeper?.book.grant(token: token.digest)
            else {
                throw Problem(
                    doorkeeper?.stranger(
                        showsToken: true,
                        Route.session.label,
                        from: RequestOrigin(request)
                    )
                        ?? .unknown(showsToken: true)
                )
            }
            return reply(to: request, token, grant)
        } catch {
            return error.reply
        }
    }

    private func reply(
        to request: Hummingbird.Request,
        _ token: BearerToken?,
        _ grant: AccessGrant?
    ) -> Reply {
        var body = ByteBuffer(staticString: "{")
        body.writeText("\"name\":", grant?.name.text)
        body.writeText(",\"role\":", grant.map { "\($0.role)" })
        body.writeStaticString("}\n")
        var reply = Reply(status: 200, contentType: "application/json", body: body)
        let isSecure = isSecure || Self.cameOverTLS(request)
        reply.fields.append(("set-cookie", cookie.field(token, isSecure: isSecure)))
        return reply
    }

    /// Whether the browser spoke TLS to a proxy in front of this server.
    ///
    /// These headers need no trusted proxy: a client that lies only restricts its own cookie.
    private static func cameOverTLS(_ request: Hummingbird.Request) -> Bool {
        ["origin", "x-forwarded-proto"].contains {
            HTTPCaller.told($0, request)?.lowercased().hasPrefix("https") == true
        }
    }

    private static func token(of request: Hummingbird.Request) async throws(Problem) -> String {
        let bytes: ByteBuffer
        do {
            bytes = try await request.body.collect(upTo: bodyBytesMax)
        } catch {
            throw Problem(.bodyTooLarge, detail: "at most \(bodyBytesMax) bytes are allowed")
        }
        return try BodyMembers(BodyValue.read(bytes), knows: ["token"]).text("token")
    }
}
