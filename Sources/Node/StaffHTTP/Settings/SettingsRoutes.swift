import Base64Text
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerQueries
import NIOCore
import NodeInterface
import NodeRoutes
import Shapes

extension StaffHandler {
    static let settings = Route(
        path: "/v1/settings",
        id: "getSettings",
        label: "settings",
        summary: "The settings of the whole chain",
        parameters: RouteParameter.consistency,
        content: .json("Settings")
    ).served { call throws(HTTPProblem) in
        let settings = try await call.find(.settings, call.query.consistency()) ?? LedgerSettings()
        let body: JSONValue = [
            "timeZone": .string(settings.timeZone), "currency": .string(settings.currency),
            "requestMinutes": .integer(Int64(settings.requestMinutes)),
            "backingDays": .integer(Int64(settings.backingDays)),
            "dailyCounts": .integer(Int64(settings.dailyCounts)),
            "shopName": .string(settings.shopName), "imageHosts": .string(settings.imageHosts),
        ]
        return .json(ByteBuffer(string: body.rendered))
    }

    static let setSettings = command(
        .setSettings,
        path: "/v1/settings:set",
        id: "setSettings",
        summary: "Changes settings of the whole chain",
        description: "For admins. An omitted member keeps its value, and an empty one is removed.",
        body: .settings
    )
}

extension RequestBody<Command> {
    static let settings = Self("Settings") { body in
        let zone = "The IANA time zone of new locations, and of those that have none."
        let currency = "The currency of prices and costs that are imported or typed without one."
        let name = "The name that the storefront and the back office show."
        let logo = "A PNG, JPEG or WebP file of at most 64 KiB, in base64. Reads leave it out."
        let hosts =
            "The origins from which the pages may load items' pictures, separated by spaces."
        func number(_ name: String, _ about: String, default usual: Int32) -> Int32? {
            let schema = OpenAPI.count("\(about) 0 means \(usual).")
            // The command's own validation states the range.
            return body.integer(ifAny: name, schema).map { Int32(clamping: $0) }
        }
        return SetSettings(
            timeZone: body.text(ifAny: "timeZone", OpenAPI.typed("string", zone)),
            currency: body.text(ifAny: "currency", OpenAPI.typed("string", currency)),
            requestMinutes: number(
                "requestMinutes",
                "The minutes after which a request is decided without its store.",
                default: LedgerSettings.defaultRequestMinutes
            ),
            backingDays: number(
                "backingDays",
                "The days that goods from a request's backing take to reach the customer.",
                default: LedgerSettings.defaultBackingDays
            ),
            shopName: body.text(ifAny: "shopName", OpenAPI.typed("string", name)),
            logo: body.parsed(ifAny: "logo", OpenAPI.typed("string", logo), "must be base64") {
                Base64.decode($0).map(Logo.init(bytes:))
            },
            imageHosts: body.text(ifAny: "imageHosts", OpenAPI.typed("string", hosts)),
            dailyCounts: number(
                "dailyCounts",
                "The number of items that each location is asked to count a day.",
                default: LedgerSettings.defaultDailyCounts
            )
        ).command
    }
}
