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
        recipient = try members.object(
            ifAny: "recipient",
            allowing: ["name", "contact", "address"]
        )
        .map { given throws(HTTPProblem) in
            Recipient(
                name: try given.text("name"),
                contact: try given.text("contact"),
                address: try given.text(ifAny: "address") ?? ""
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
