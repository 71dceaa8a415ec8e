import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOHTTP1
import NodeInterface
import NodeRoutes
import Reports
import SQLiteSupport
import Shapes

extension StaffHandler {
    private static let countedLocation: RouteParameter = RouteParameter(
        "location",
        "A location's id.",
        OpenAPI.ref("Identifier"),
        isRequired: true
    )

    static let countLists: [StaffHandler] = [
        Route(
            path: "/v1/count-list",
            id: "getCountList",
            summary: "The items that a location should count today",
            description:
                "The most urgent items come first, and those that are counted come last. The list states no quantity.",
            example: "/v1/count-list?location=lisbon",
            parameters: [countedLocation] + RouteParameter.consistency,
            content: .json("CountList"),
            problems: [.locationNotFound]
        ).served { call throws(HTTPProblem) in
            .json(try await call.counter(at: call.query.location).listJSON())
        },
        Route(
            path: "/v1/count-list/attempt",
            id: "beginListCount",
            summary: "Begins the blind count of an item on today's list",
            description:
                "Call it just before the shelf is counted. The answer notes the stock without showing it.",
            example: "/v1/count-list/attempt?location=lisbon&sku=earl-grey",
            parameters: [
                countedLocation,
                RouteParameter("sku", "An item's SKU.", OpenAPI.ref("SKU"), isRequired: true),
            ] + RouteParameter.consistency,
            content: .json("CountAttempt"),
            problems: [.itemNotFound, .locationNotFound]
        ).served { call throws(HTTPProblem) in
            guard let sku = call.query.skus.first else { throw .invalid("sku", "is required") }
            return .json(try await call.counter(at: call.query.location).begin(sku))
        },
        Route(
            path: "/v1/count-list/counts",
            method: .POST,
            need: .books,
            id: "finishListCount",
            summary: "Books the blind count of an item, or asks for another one",
            description:
                "Unless the result is `BOOKED`, count again and send the number with the new `attempt`.",
            body: ListCount.body.name,
            key: .required,
            content: .json("ListCountResult"),
            problems: Reason.of(.count) + [.storeScope, .staffOnly]
        ).served { call throws(HTTPProblem) in
            try call.checkAllows(.stock)
            let id = try call.request.idempotencyKey()
            let count = try ListCount.body.parse(try await call.body())
            return .json(try await call.counter(at: count.location).finish(count, id: id))
        },
    ]
}

extension StaffCall {
    fileprivate func counter(at location: LocationID?) throws(HTTPProblem) -> NodeListCounter {
        guard let location else { throw .invalid("location", "is required") }
        try checkReaches(location)
        return NodeListCounter(location: location, call: self)
    }
}

private struct NodeListCounter: ListCounter {
    let location: LocationID
    let call: StaffCall

    func today() async throws(HTTPProblem) -> CountList {
        try await call.report { (reader) throws(DatabaseError) in try reader.countLists(days: 1) }
            .value[0]
    }

    func measure(of sku: SKU) -> Measure { call.measures[sku] }

    func level(of sku: SKU) async throws(HTTPProblem) -> StockLevel {
        switch try await call.find(.levels([(sku, location)]), .linearizable)?.first {
        case .level(let level): return level
        case .noLocation: throw HTTPProblem(Refusal.locationNotFound(location))
        case .noItem, nil: throw HTTPProblem(Refusal.itemNotFound(sku))
        }
    }

    func book(_ count: Count, id: RequestID) async throws(HTTPProblem) -> Bool {
        let result = try await call.submit(.count(count), id: id)
        if case .answered(let answer) = result, case .refused(.countOutdated) = answer.outcome {
            return false
        }
        _ = try result.acceptedAnswer()
        return true
    }
}

extension OpenAPI {
    static let countLists: JSONValue =
        [
            "CountListEntry": CountList.Entry.shape.schema,
            "CountList": closed([
                "location": string, "day": day, "entries": list(of: "CountListEntry"),
            ]),
            "CountAttempt": closed(["attempt": string]),
            "ListCountResult": closed([
                "result": oneOf(ListCount.Result.allCases.map(\.rawValue)), "attempt": optionalText,
            ]),
        ] + RequestBody.schemas([ListCount.body])
}
