import HTTPSupport
import JSON
import LedgerQueries
import NIOHTTP1
import NodeRoutes
import Shapes

extension OpenAPI {
    /// Returns the OpenAPI description of a query, path or header parameter.
    static func parameter(
        _ name: String,
        in place: String,
        of route: Route
    ) -> JSONValue {
        let own = route.parameters.first { $0.name == name }
        var result: JSONValue = [
            "name": .text(name), "in": .text(place),
            "description": .text(own?.meaning ?? meaning(of: name, route)),
        ]
        if place == "path" || place == "header" && route.key == .required
            || own?.isRequired == true || name == "number"
            || name == "sku" && route == .availability
        {
            result += ["required": true]
        }
        var schema = own?.schema ?? schema(of: name)
        if own?.schema == nil, isRepeated(name, route) {
            let atMost: JSONValue =
                name == "attribute"
                ? .integer(Int64(ItemSearch.attributesMax)) : route.kind == .feed ? 1_000 : 100
            result += ["style": "form", "explode": true]
            schema = ["type": "array", "items": schema, "minItems": 1, "maxItems": atMost]
        }
        result += ["schema": schema]
        if let example = route.example(of: name, in: place) { result += ["example": example] }
        return result
    }

    private static func isRepeated(_ name: String, _ route: Route) -> Bool {
        name == "attribute" || name == "sku" && route == .availability
            || route.kind == .feed && (name == "sku" || name == "location")
    }

    private static func meaning(of name: String, _ route: Route) -> String {
        switch name {
        case "sku" where isRepeated(name, route): "An item's SKU; may be repeated."
        case "location" where isRepeated(name, route): "A location's id; may be repeated."
        case "mode":
            """
            `latest` (the default) sends the current state first, and may skip superseded changes. `log` sends every \
            change in order.
            """
        case "after":
            "The cursor: only changes after this position are sent. A `Last-Event-ID` header overrides it."
        case "wait": "How long to wait for a change, at most 60 s. The default is 20 s."
        case "sku": "An item's SKU."
        case "location": "A location's id."
        case "consistency": "The consistency that the read requires. The default is `stale`."
        case "max_staleness":
            "With `bounded`: the maximum staleness, in ms or with a unit (`500ms`, `2s`), at most 24 h."
        case "min_position": "With `session`: the log position that the response must include."
        case "page_size": "The maximum number of entries in a page. The default is 100."
        case "page_token":
            "The previous page's `nextPageToken`. The other parameters must stay the same."
        case "q": "Words of the title or the options."
        case "match":
            "With `forgiving`, `q` also matches plurals, SKU prefixes and words with one wrong letter."
        case "attribute": "An attribute that items must have, as `name:value`; may be repeated."
        case "sort": "The sort order. Prices are compared within each currency."
        case "facets":
            "Whether the response also lists the attribute values of all matching items."
        case "product": "A product's id, to list only its variants."
        case "group":
            "With `product`, a product's variants count as one result, and `variants` lists them all."
        case "sku_prefix": "A prefix that the SKU must have."
        case "as_of": "A past log position, or a time (RFC 3339)."
        case "from": "Only entries at or after this time (RFC 3339)."
        case "until": "Only entries before this time (RFC 3339)."
        case "order": "The default is `newest_first`."
        case "reservation": "The id of a reservation."
        case "document": "The reference of a document."
        case "request": "The id of a request."
        case "sale": "The id of a sale."
        case "transfer": "The id of a transfer."
        case "number" where route.id == "getOrder":
            "An order's number, or its reservation's id."
        case "number":
            "A receipt's number, an order's number, or the id of a sale or a reservation."
        case "hold": "The reservation's id (a UUID), followed by a colon and the action."
        case "Idempotency-Key":
            """
            A unique id for the request, such as a UUID. A retry with the same key is applied only once, and gets the \
            same answer.
            """
        case "import": "The id of an import."
        case "kind": "The kind of file: `items`, `locations`, `offers`, `stock` or `reservations`."
        case "purchase": "A purchase order's number."
        case "conflict": "The id of a conflict."
        case "file": "The name of a file."
        default: preconditionFailure("the parameter \(name) is not described")
        }
    }

    private static let timePattern =
        "[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,6})?(Z|[+-][0-9]{2}:[0-9]{2})"

    private static func schema(of name: String) -> JSONValue {
        switch name {
        case "consistency":
            ["type": "string", "enum": ["stale", "bounded", "session", "linearizable"]]
        case "max_staleness": ["type": "string", "pattern": "^[0-9]{1,8}(ms)?$|^[0-9]{1,5}s$"]
        case "min_position": ["type": "integer", "format": "int64", "minimum": 0]
        case "page_size": ["type": "integer", "minimum": 1, "maximum": 500]
        case "page_token": ["type": "string", "maxLength": 512]
        case "mode": ["type": "string", "enum": ["latest", "log"]]
        case "after": ["type": "integer", "format": "int64", "minimum": 0]
        case "wait": ["type": "string", "pattern": "^[0-9]{1,5}(ms)?$|^([0-9]|[1-5][0-9]|60)s$"]
        case "q": ["type": "string", "maxLength": 256]
        case "product": ["type": "string"]
        case "group": oneOf(["product"])
        case "match": oneOf(["exact", "forgiving"])
        case "attribute": ["type": "string", "pattern": ":"]
        case "sort": oneOf(ItemSearch.Sort.allCases.map(\.rawValue))
        case "facets": ["type": "boolean"]
        case "sku_prefix": ["type": "string", "pattern": "^[!-~]{0,64}$"]
        case "as_of": ["type": "string", "pattern": .text("^([0-9]{1,19}|\(timePattern))$")]
        case "from", "until": ["type": "string", "format": "date-time"]
        case "order": ["type": "string", "enum": ["newest_first", "oldest_first"]]
        default: ["$ref": "#/components/schemas/Identifier"]
        }
    }
}

extension Route {
    /// The method as the OpenAPI document spells it.
    var methodName: String { method.rawValue.lowercased() }

    /// Returns a parameter's value in the example target, or nil if the example doesn't use it.
    func example(of name: String, in place: String) -> JSONValue? {
        let parts = example.split(separator: "?")
        guard place == "query" else {
            let names = path.split(separator: "/")
            let values = parts[0].split(separator: "/")
            guard let index = names.firstIndex(of: "{\(name)}") else { return nil }
            return .text(String(values[index]))
        }
        guard parts.count > 1 else { return nil }
        let values = QueryParameters(Array(parts[1].utf8)[...])
            .filter { $0.name == name }.compactMap(\.value)
        if name == "sku", self == .availability { return .array(values.map { .text($0) }) }
        return values.first.map { text in Int64(text).map { .integer($0) } ?? .text(text) }
    }
}
