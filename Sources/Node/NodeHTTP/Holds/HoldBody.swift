import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore

/// The parsed JSON body of a hold request; an unknown member is an error that names the member.
struct HoldBody {
    /// A quantity of an item; without a location, the ledger chooses one.
    struct Line {
        let sku: String
        let quantity: Int64
        let location: String?
    }

    let requestId: String
    let cart: CartToken
    let reservation: String?
    let replaces: String?
    let lines: [Line]
    let ttlMs: UInt64?
    let order: String?
    let recipient: Recipient?
    let expectedPrices: [LinePrice]

    init(_ body: ByteBuffer, _ action: HoldAction) throws(HTTPProblem) {
        let members = try BodyMembers(BodyValue.read(body), allowing: action.members)
        requestId = try members.text("requestId")
        guard let token = CartToken(try members.text("cart")) else {
            throw members.problem("cart", CartToken.requirement)
        }
        cart = token
        reservation = try members.text(ifAny: "reservation")
        replaces = try members.text(ifAny: "replaces")
        order = try members.text(ifAny: "order")
        recipient = try members.recipient()
        let expected = try members.objects(
            ifAny: "expectedPrices",
            allowing: ["sku", "location", "price"]
        )
        expectedPrices = try (expected ?? []).map { line throws(HTTPProblem) in
            guard line.has("price") else { throw line.problem("price", "is required") }
            return LinePrice(
                sku: try line.identifier("sku"),
                location: try line.identifier("location"),
                price: try line.price()
            )
        }
        let time = try members.integer(ifAny: "ttlMs")
        if let time, time < 0 { throw members.problem("ttlMs", "must be a whole number above 0") }
        ttlMs = time.map { UInt64($0) }
        let listed = try members.objects(ifAny: "lines", allowing: ["sku", "quantity", "location"])
        if listed == nil, action.members.contains("lines") {
            throw members.problem("lines", "is required")
        }
        lines = try (listed ?? []).map { line throws(HTTPProblem) in
            Line(
                sku: try line.text("sku"),
                quantity: try line.integer("quantity"),
                location: try line.text(ifAny: "location")
            )
        }
    }
}
