import JSON
import LedgerAPI
import NIOHTTP1
import NodeRoutes
import Shapes

/// Renders the API reference as HTML that works without scripts; `docs/main.js` adds translation, search and examples.
struct DocsPage {
    private(set) var html = ""

    init() {
        html += """
            <!doctype html>
            <html lang="en" data-page="docs">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Estoque: HTTP API</title>
            <link rel="icon" href="/assets/icon.svg" type="image/svg+xml">
            <link rel="stylesheet" href="/assets/base.css">
            <link rel="stylesheet" href="/docs/style.css">
            <script type="module" src="/assets/docs/main.js"></script>
            </head>
            <body>
            <a class="skip" href="#main" data-text="skip">Skip to the content</a>
            <header class="bar"><div class="bar-inner">
            <a class="brand" href="/docs">Estoque</a>
            <a class="elsewhere" href="/ops">\(Self.words("Operations"))</a>
            <div class="language" role="group" aria-label="Language" data-label="language"></div></div></header>
            <div class="manual">
            <nav aria-labelledby="title">
            <label class="find">\(Self.words("Search"))<input type="search" id="find"></label>
            <div class="contents">

            """
        for group in Route.Group.allCases { contents(group) }
        html += """
            </div></nav>
            <main id="main" tabindex="-1">
            <h1 id="title">\(Self.words("HTTP API"))</h1>
            <p class="introduction">\(Self.words(OpenAPI.introduction))</p>
            <p>\(Self.words("OpenAPI document")): <a href="/openapi.json">openapi.json</a>.</p>
            <p id="found" role="status"></p>

            """
        for group in Route.Group.allCases { section(group) }
        schemas()
        html += "</main>\n</div>\n</body>\n</html>\n"
    }

    private static func name(_ route: Route) -> String {
        "<span class=\"method \(route.methodName)\">\(route.method.rawValue)</span> \(text(route.path))"
    }

    private mutating func contents(_ group: Route.Group) {
        html += "<div><p>\(Self.words(group.rawValue))</p>\n<ul>\n"
        for route in Route.all where route.group == group {
            html += "<li><a href=\"#\(route.id)\">\(Self.name(route))</a></li>\n"
        }
        html += "</ul></div>\n"
    }

    private mutating func section(_ group: Route.Group) {
        html +=
            "<section>\n<h2>\(Self.words(group.rawValue))</h2>\n<p>\(Self.words(group.description))</p>\n"
        for route in Route.all where route.group == group { article(route) }
        html += "</section>\n"
    }

    private mutating func article(_ route: Route) {
        let writes = route.isWrite && !["exportCustomer", "searchOrders"].contains(route.id)
        // The page's form can send a POST only with a JSON body.
        let example = route.method == .POST && route.body == nil ? "" : route.example
        html += """
            <article class="panel" id="\(route.id)" data-example="\(Self.text(example))" \
            data-body="\(route.body ?? "")"\(writes ? " data-writes" : "")>
            <h3>\(Self.name(route))</h3>
            <p><strong>\(Self.words(route.summary)).</strong> \
            \(Self.words(route.description))</p>

            """
        let described = OpenAPI.document["paths"]?[route.path]?[route.methodName]
        parameters(described?["parameters"]?.elements ?? [])
        if route.method == .GET {
            let example = Self.text(example)
            html +=
                "<noscript><p>For example: <a href=\"\(example)\">\(example)</a></p></noscript>\n"
        }
        if let body = route.body {
            html +=
                "<p>\(Self.words("Request body:")) <a href=\"#schema-\(body)\">\(body)</a>.</p>\n"
        }
        switch route.content {
        case .json(let schema), .textOrJSON(let schema), .jsonOrCSV(let schema):
            html +=
                "<p>\(Self.words("Response:")) <a href=\"#schema-\(schema)\">\(schema)</a>.</p>\n"
        case .other(let type): html += "<p>\(Self.words("Response:")) <code>\(type)</code>.</p>\n"
        }
        problems(route)
        html += "</article>\n"
    }

    private mutating func parameters(_ parameters: [JSONValue]) {
        guard !parameters.isEmpty else { return }
        html += "<dl>\n"
        for parameter in parameters {
            let name = Self.text(parameter["name"]?.text ?? "")
            html +=
                "<dt><code>\(name)</code> <small>\(Self.words(parameter["in"]?.text ?? ""))</small></dt>"
            html += "<dd>\(Self.words(parameter["description"]?.text ?? ""))"
            let words = (parameter["schema"]?["enum"]?.elements ?? []).compactMap(\.text)
            if !words.isEmpty {
                html +=
                    " \(Self.words("One of")) "
                    + words.map { "<code>\($0)</code>" }.joined(separator: ", ") + "."
            }
            html += "</dd>\n"
        }
        html += "</dl>\n"
    }

    private mutating func problems(_ route: Route) {
        html += "<details><summary>\(Self.words("Errors"))</summary>\n<dl>\n"
        for reason in OpenAPI.problems(of: route) {
            html += "<dt>\(reason.status) <code>\(reason.httpName)</code></dt>"
            html += "<dd>\(Self.words(reason.title, portuguese: reason.portuguese)).</dd>\n"
        }
        html += "</dl>\n</details>\n"
    }

    private mutating func schemas() {
        html += "<section>\n<h2>\(Self.words("Schemas"))</h2>\n"
        for schema in OpenAPI.schemas.members {
            html +=
                "<article class=\"panel\" id=\"schema-\(schema.name)\">\n<h3>\(schema.name)</h3>\n"
            if let meaning = schema.value["description"]?.text {
                html += "<p>\(Self.words(meaning))</p>\n"
            }
            let properties = schema.value["properties"]?.members ?? []
            if properties.isEmpty {
                html += "<p>\(Self.type(schema.value))</p>\n"
            } else {
                members(properties)
            }
            html += "</article>\n"
        }
        html += "</section>\n"
    }

    private mutating func members(_ properties: [JSONValue.Member]) {
        html += "<dl>\n"
        for property in properties {
            html +=
                "<dt><code>\(property.name)</code></dt><dd><small>\(Self.type(property.value))</small>"
            if let meaning = property.value["description"]?.text {
                html += " \(Self.words(meaning))"
            }
            let inner = property.value["properties"]?.members ?? []
            if !inner.isEmpty {
                html += "\n"
                members(inner)
            }
            html += "</dd>\n"
        }
        html += "</dl>\n"
    }

    /// Returns HTML for a schema's type: a type name, its enumerated values or a link to another schema.
    private static func type(_ schema: JSONValue) -> String {
        if let reference = schema["$ref"]?.text {
            let name = reference.split(separator: "/").last.map(String.init) ?? ""
            return "<a href=\"#schema-\(name)\">\(name)</a>"
        }
        if let items = schema["items"] { return "\(Self.words("list of")) \(type(items))" }
        let words = (schema["enum"]?.elements ?? []).compactMap(\.text)
        if !words.isEmpty {
            return words.map { "<code>\(text($0))</code>" }.joined(separator: ", ")
        }
        if let one = schema["type"]?.text { return one }
        return (schema["type"]?.elements ?? []).compactMap(\.text).joined(separator: " | ")
    }

    /// Returns HTML for translatable text, which uses `portuguese` if given and otherwise the catalogue in `docs/texts`.
    private static func words(_ text: String, portuguese: String? = nil) -> String {
        text.isEmpty
            ? "" : "<span data-words=\"\(Self.text(portuguese ?? ""))\">\(prose(text))</span>"
    }

    /// Escapes text for use in HTML content and attributes.
    static func text(_ text: String) -> String {
        text.replacing("&", with: "&amp;").replacing("<", with: "&lt;").replacing(">", with: "&gt;")
            .replacing("\"", with: "&quot;")
    }

    /// Escapes text for HTML, and renders the parts between backquotes as `<code>`.
    static func prose(_ text: String) -> String {
        var html = ""
        for (index, part) in text.split(separator: "`", omittingEmptySubsequences: false)
            .enumerated()
        {
            html +=
                index % 2 == 0 ? Self.text(String(part)) : "<code>\(Self.text(String(part)))</code>"
        }
        return html
    }
}
