import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NodeRoutes
import Shapes

extension StaffHandler {
    /// The route that finds a document by its number.
    static let documents: StaffHandler = Route(
        path: "/v1/documents",
        id: "findDocuments",
        summary: "The receipts, transfers, purchase orders, invoices and deliveries with a number",
        description:
            "The rows come in one page, newest first. Of archived documents, only receipts are found.",
        example: "/v1/documents?q=NF-8812",
        parameters: [
            RouteParameter(
                "q",
                "A whole number, id or reference. Case and spaces are ignored.",
                ["type": "string", "maxLength": .integer(Int64(ItemSearch.textBytesMax))]
            ),
            "location", "page_size", .format, .language,
        ] + RouteParameter.consistency,
        content: .jsonOrCSV(ListTable.documents.pageSchemaName),
        problems: [.locationNotFound]
    ).served { call throws(HTTPProblem) in
        try await call.list(DocumentSearch(call.query.others["q"] ?? ""), as: .documents)
    }
}

extension ListTable<DocumentSearch.Row> {
    static let documents = Self("documents", of: "FoundDocument", shape)

    private static let shape = Shape<Row> {
        Property("kind", .word(DocumentSearch.Kind.allCases.map(\.rawValue))) { $0.kind.rawValue }
        Property("id", .text) { $0.id }
            .about("An invoice has the number of its purchase order, and a delivery its `entry`.")
        Property("number", .text) { $0.number }
        Property("location", .identifier) { $0.location }
        Property("time", .time) { $0.time }
    }
}
