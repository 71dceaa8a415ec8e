import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore

/// The parsed JSON body of a hold request; an unknown member is an error that names the member.
struct HoldBody {
    let requestId: String
    /// The owner for which the cart's secret stands.
    let owner: Owner
    var reservation: String?
    var replaces: String?
    /// The lines, not yet validated; for one without a location, the ledger chooses one.
    var lines: [ProtoStockLine] = []
    var ttlMs: UInt64?
    var mayRequest = false
    /// The location to which an order moves.
    var location: LocationID?
    var order: String?
    var recipient: Recipient?
    var expectedPrices: [LinePrice] = []
    var lineTotals: [LineTotal] = []
    var shipping: Money?
    var discount: Money?

    init(_ bytes: ByteBuffer, _ action: HoldAction) throws(HTTPProblem) {
        self = try BodyMembers.parse(BodyValue.read(bytes)) { Self($0, action) }
    }

    private init(_ body: BodyMembers, _ action: HoldAction) {
        requestId = body.text("requestId")
        let cart = CartToken(body.text("cart")) ?? body.fail("cart", CartToken.requirement)
        owner = cart?.owner ?? Owner(kind: .customer, reference: Reference(unchecked: "-"))
        if action == .confirm {
            order = body.text(ifAny: "order")
            recipient = body.recipient()
            expectedPrices = body.expectedPrices()
            (lineTotals, shipping, discount) = body.orderAmounts()
        }
        if action == .take || action == .extend, let time = body.integer(ifAny: "ttlMs") {
            ttlMs = UInt64(exactly: time) ?? body.fail("ttlMs", "must be a whole number above 0")
        }
        if action == .move { location = body.identifier("location") as LocationID }
        guard action == .take else { return }
        mayRequest = body.flag("mayRequest")
        reservation = body.text(ifAny: "reservation")
        replaces = body.text(ifAny: "replaces")
        body.require("lines", isGiven: body.isSet("lines"))
        lines = body.objects("lines").map { members in
            var line = ProtoStockLine()
            line.sku = members.text("sku")
            line.quantity = members.integer("quantity")
            line.locationID = members.text(ifAny: "location") ?? ""
            return line
        }
    }
}
