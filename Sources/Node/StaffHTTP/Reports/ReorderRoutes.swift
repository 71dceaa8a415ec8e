import CSVText
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface
import NodeRoutes
import Reports
import SQLiteSupport
import Shapes

extension StaffHandler {
    static let reordering: [StaffHandler] = [
        Route(
            path: "/v1/reorder-suggestions",
            id: "listReorderSuggestions",
            summary: "Suggested minimums, maximums, transfers and purchases",
            description:
                "The rows are ordered by item and then by location. A short or empty page need not be the last.",
            parameters: [
                .init(
                    "filter",
                    "Which levels to list: those that need a refill (the default), those whose suggested minimum or maximum differs from the stored one, or all.",
                    OpenAPI.oneOf(ReorderSuggestion.Filter.allCases.map(\.rawValue))
                ),
                .init(
                    "service_level",
                    "The intended chance, in percent, that a suggested minimum lasts until the delivery. The default is 95.",
                    [
                        "type": "integer",
                        "enum": .array(ReorderQuery.serviceLevels.map { .integer(Int64($0)) }),
                    ]
                ),
                .init(
                    "cover_days",
                    "The days of demand between a suggested minimum and maximum. The default is 14.",
                    [
                        "type": "integer", "minimum": 1,
                        "maximum": .integer(ReorderQuery.coverRange.upperBound),
                    ]
                ),
                "sku", "location", "page_size", "page_token", .format, .language,
            ] + RouteParameter.consistency,
            content: .jsonOrCSV("ReorderSuggestionPage"),
            problems: [.itemNotFound, .locationNotFound]
        ).served { call throws(HTTPProblem) in try await call.suggestions() }
    ]
}

extension StaffCall {
    /// The number of rows that an export reads at a time, which is large because each page reads all open drafts.
    private static let exportedSuggestions = 20_000

    /// Returns a page of suggestions as JSON, or all of them as a CSV file.
    fileprivate func suggestions() async throws(HTTPProblem) -> HTTPResponse {
        let (size, wantsCSV) = (try query.pageSize(limits), try wantsCSV)
        // An export reads its first page before it responds, so that a bad request gets a proper error.
        let first = try await suggestions(
            size: wantsCSV ? Self.exportedSuggestions : size,
            token: query.others["page_token"]
        )
        guard wantsCSV else {
            return .json(
                [
                    "suggestions": .array(
                        first.value.rows.map { ReorderSuggestion.shape.json($0, .http) }
                    ),
                    "nextPageToken": .text(first.value.nextPageToken),
                    "position": .number(first.progress.position.rawValue),
                ] + first.waitingFor.json
            )
        }
        return csv(named: "reorder-suggestions.csv", headings: ReorderSuggestion.columns) { send in
            var page = first.value
            while true {
                try await send(page.rows.map { row in row.cells { FormulaGuard.cell($0) } })
                guard let token = page.nextPageToken else { return }
                page = try await suggestions(size: Self.exportedSuggestions, token: token).value
            }
        }
    }

    private func suggestions(
        size: Int,
        token: String?
    ) async throws(HTTPProblem) -> Report<ReorderPage> {
        let filter: ReorderSuggestion.Filter = try query.choice("filter") ?? .needed
        let reorder: ReorderQuery
        do {
            // Text that is no number becomes 0, which gets the same message as a number out of range.
            reorder = try ReorderQuery(
                filter,
                serviceLevel: query.others["service_level"].map { Int($0) ?? 0 },
                coverDays: query.others["cover_days"].map { Int64($0) ?? 0 },
                size: size,
                token: token
            )
        } catch {
            throw HTTPProblem(error)
        }
        return try await report { (reader) throws(DatabaseError) in
            try reader.suggestions(reorder)
        }
    }
}

extension OpenAPI {
    static let reordering: JSONValue = [
        "ReorderBounds": ReorderSuggestion.Bounds.shape.schema,
        "ReorderSuggestion": ReorderSuggestion.shape.schema,
        "ReorderSuggestionPage": closed([
            "suggestions": list(of: "ReorderSuggestion"), "nextPageToken": ref("PageToken"),
            "position": int64, "waitingFor": list(of: "LateStore"),
        ]),
    ]
}
