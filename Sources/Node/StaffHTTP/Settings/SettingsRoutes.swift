import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerQueries
import NIOCore
import NodeInterface
import NodeRoutes

extension StaffHandler {
    static let settings = Route(
        path: "/v1/settings",
        id: "getSettings",
        label: "settings",
        summary: "The time zone and the currency of the whole chain",
        parameters: RouteParameter.consistency,
        content: .json("Settings")
    ).served { call throws(HTTPProblem) in
        let settings = try await call.settings()
        let body: JSONValue = [
            "timeZone": .string(settings.timeZone), "currency": .string(settings.currency),
        ]
        return .json(ByteBuffer(string: body.rendered))
    }
}

extension StaffHandler {
    static let setSettings = command(
        .setSettings,
        path: "/v1/settings:set",
        label: "set_settings",
        id: "setSettings",
        summary: "Sets the time zone or the currency of the whole chain",
        description: "For admins. An omitted member keeps its value, and an empty one is removed.",
        body: "Settings",
        read: { body, _ throws(HTTPProblem) in
            let members = try BodyMembers(body, allowing: ["timeZone", "currency"])
            return SetSettings(
                timeZone: try members.text(ifAny: "timeZone"),
                currency: try members.text(ifAny: "currency")
            ).command
        }
    )
}

extension OpenAPI {
    static let settings: JSONValue = [
        "Settings": closed(
            [
                "timeZone": typed(
                    "string",
                    "The IANA time zone of new locations, and of those that have none."
                ),
                "currency": typed(
                    "string",
                    "The currency of prices and costs that are imported or typed without one."
                ),
            ],
            optional: ["timeZone", "currency"]
        )
    ]
}

extension StaffCall {
    fileprivate func settings() async throws(HTTPProblem) -> LedgerSettings {
        let consistency = try query.consistency()
        let read = await withCheckedContinuation { continuation in
            node.find(.settings, consistency: consistency, deadline: .now() + limits.readTimeout) {
                continuation.resume(returning: $0)
            }
        }
        return try read.mapError { HTTPProblem(QueryFailure.read($0)) }.get().value
            ?? LedgerSettings()
    }
}
