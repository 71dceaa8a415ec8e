import HTTPCommon
import HTTPSupport
package import JSON
import Ledger
package import NodeRoutes
package import Shapes

/// A route for staff, and the function that answers it.
package struct StaffHandler: Sendable {
    package let route: Route
    /// The command that the route submits, if any; a batch parses each of its writes with it.
    var command: (kind: JournalRow.Kind, body: RequestBody<Command>)?
    let respond: @Sendable (StaffCall) async throws(HTTPProblem) -> HTTPResponse

    package static let all: [StaffHandler] =
        commands + orders + caller + access + imports + lists + purchasing + reports + costs
        + reordering + countLists + countReports + invoiceFiles + [lostSales, settings]
}

extension Route {
    /// Returns the handler that answers this route with `respond`.
    func served(
        _ respond: @escaping @Sendable (StaffCall) async throws(HTTPProblem) -> HTTPResponse
    ) -> StaffHandler {
        StaffHandler(route: self, respond: respond)
    }
}

extension RouteParameter {
    /// The parameter that ``StaffCall/wantsCSV`` reads.
    static let format = RouteParameter(
        "format",
        "With `csv`, the response is a file with all pages.",
        OpenAPI.oneOf(["json", "csv"])
    )

    /// The parameters that ``StaffCall/minPosition()`` reads.
    static let consistency: [RouteParameter] = ["consistency", "min_position"]
}

extension OpenAPI {
    /// The schemas of the routes for staff.
    package static let staff = shops + orders + RequestBody<Command>.schemas([.settings]) + office

    /// The schemas of the back office's own routes.
    static let office =
        caller + access + tillCodes + imports + lists + purchasing + reports + costs + reordering
        + countLists + countReports + lostSales + invoiceFiles
}
