import GRPCWire
import Ledger
import LedgerAPI
import LedgerQueries
import NodeInterface
import Reports
import SQLiteSupport

/// The method of the CountService.
extension LedgerServices {
    func registerCounting(in router: inout GRPCRouter) {
        guard let lists = node as? any ListService, let reports else { return }
        router.method { (request: ProtoGetCountListsRequest, call) throws(InvalidRequest) in
            let location: LocationID = try identifier(request.locationID, "location_id")
            if let viewer = viewer(of: call), !viewer.reaches(location) {
                return call.fail(GRPCStatus(.outOfScope(viewer)))
            }
            let (handle, deadline) = (call.handle, deadline(of: call))
            Task {
                do throws(QueryFailure) {
                    var (query, stamp) = try await lists.reportQuery(
                        including: Position(optional: request.minPosition),
                        deadline
                    )
                    query.locations = [location]
                    let report = try await reports.report(query) { (reader) throws(DatabaseError) in
                        try reader.countLists(days: 2)
                    }
                    var response = ProtoGetCountListsResponse()
                    response.lists = report.value.map(ProtoCountList.init)
                    response.stamp = ProtoReadStamp(stamp)
                    handle.run { [bytes = response.wireBytes] in $0.respond(bytes) }
                } catch {
                    handle.fail(GRPCStatus(problem(error)))
                }
            }
        }
    }
}
