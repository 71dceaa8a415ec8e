import Ledger
import LedgerAPI
import Testing

/// A command with one invalid field, and the violation that it must produce.
struct Spoilt: Sendable, CustomTestStringConvertible {
    var field: String
    var description: String
    var command: ProtoCommand
    var name: String

    var testDescription: String { "\(name): \(field) \(description)" }

    /// Takes the sample command at `index`, and applies `spoil` to make one field invalid.
    init(
        _ field: String,
        _ description: String,
        at index: Int,
        _ spoil: (inout ProtoCommand) -> Void
    ) {
        self.field = field
        self.description = description
        command = ProtoCommand(Samples.request(Samples.commands[index]))
        name = "\(Samples.commands[index])".prefix { $0 != "(" }.description
        spoil(&command)
    }

    static let identifier = "must be 1 to 64 bytes of printable ASCII without spaces"
    static let article =
        "must be 1 to 64 bytes of letters, digits and signs, with single spaces inside"
    static let required = "is required"
    static let quantity = "must be 1 to 1000000000"
    static let difference = "must not be 0, and at most 1000000000 up or down"
    static let text = "must have at most 512 bytes, without control characters"
    static let currency =
        "must be three capital letters (ISO 4217), or empty when there is no price"
    static let long = String(repeating: "x", count: 65)
    static let reserve = 7

    static let identities: [Spoilt] = [
        .init("request_id", required, at: reserve) { $0.reserve.requestID = "" },
        .init("request_id", identifier, at: 6) { $0.sell.requestID = "a b" },
        .init("actor", identifier, at: 3) { $0.receive.actor = "é" },
        .init("actor", required, at: 4) { $0.adjust.actor = "" },
        .init("request_id", identifier, at: 8) { $0.extend.requestID = long },
        .init("request_id", identifier, at: 0) { $0.upsertItem.requestID = "\u{7F}" },
        .init("actor", required, at: 2) { $0.upsertLocation.actor = "" },
        .init("actor", required, at: 9) { $0.confirm.actor = "" },
        .init("actor", required, at: 11) { $0.fulfill.actor = "" },
        .init("actor", required, at: 13) { $0.release.actor = "" },
    ]

    static let catalogue: [Spoilt] = [
        .init("sku", required, at: 0) { $0.upsertItem.sku = "" },
        .init("state", required, at: 0) { $0.upsertItem.state = .unspecified },
        .init("state", "is not a value that this node knows", at: 0) {
            $0.upsertItem.state = .UNRECOGNIZED(9)
        },
        .init("title", text, at: 0) {
            $0.upsertItem.title = String(repeating: "é", count: 257)
        },
        .init("price", "must be 0 to \(LedgerLimits.priceMax) minor units", at: 0) {
            $0.upsertItem.price = -1
        },
        .init("currency", currency, at: 0) {
            $0.upsertItem.currency = "eur"
        },
        .init("currency", currency, at: 0) { $0.upsertItem.currency = "" },
        .init("attributes", "must be at most 64", at: 0) { command in
            for number in 0..<65 { command.upsertItem.attributes["a\(number)"] = "" }
        },
        .init("attributes[\"\"]", "must have 1 to 64 bytes, without control characters", at: 0) {
            $0.upsertItem.attributes[""] = "x"
        },
        .init(
            "attributes[\"\(long.dropLast())\"]",
            "must have 1 to 64 bytes, without control characters",
            at: 0
        ) {
            $0.upsertItem.attributes[long] = "x"
        },
        .init("attributes[\"size\"]", "must have at most 1024 bytes, without NUL characters", at: 0)
        {
            $0.upsertItem.attributes["size"] = String(repeating: "x", count: 1_025)
        },
        .init("location_id", identifier, at: 2) { $0.upsertLocation.locationID = "a\n" },
        .init("name", text, at: 2) {
            $0.upsertLocation.name = String(repeating: "x", count: 513)
        },
        .init("kind", required, at: 2) { $0.upsertLocation.kind = .unspecified },
        .init("kind", "is not a value that this node knows", at: 2) {
            $0.upsertLocation.kind = .UNRECOGNIZED(-1)
        },
        .init("state", required, at: 2) { $0.upsertLocation.state = .unspecified },
        .init("state", "is not a value that this node knows", at: 2) {
            $0.upsertLocation.state = .UNRECOGNIZED(300)
        },
    ]

    static let movements: [Spoilt] = [
        .init("lines", "must not be empty", at: 3) { $0.receive.lines = [] },
        .init("lines", "must not be empty", at: 4) { $0.adjust.lines = [] },
        .init("lines", "must not be empty", at: 6) { $0.sell.lines = [] },
        .init("lines", "must be at most 1000", at: 6) { command in
            command.sell.lines = Array(repeating: command.sell.lines[0], count: 1_001)
        },
        .init("lines[1].quantity", quantity, at: 3) { $0.receive.lines[1].quantity = 0 },
        .init("lines[0].quantity", quantity, at: 6) { $0.sell.lines[0].quantity = -1 },
        .init("lines[1].quantity", quantity, at: 6) { $0.sell.lines[1].quantity = 1_000_000_001 },
        .init("lines[0].quantity", difference, at: 4) { $0.adjust.lines[0].quantity = 0 },
        .init("lines[0].quantity", difference, at: 4) {
            $0.adjust.lines[0].quantity = -1_000_000_001
        },
        .init("lines[0].quantity", difference, at: 4) { $0.adjust.lines[0].quantity = .min },
        .init("lines[1].sku", required, at: 3) { $0.receive.lines[1].sku = "" },
        .init("lines[0].location_id", identifier, at: 6) { $0.sell.lines[0].locationID = long },
        .init("document", identifier, at: 3) { $0.receive.document = "two words" },
        .init("document", identifier, at: 4) { $0.adjust.document = "two words" },
        .init("reason", identifier, at: 4) { $0.adjust.reason = "two words" },
        .init("document", identifier, at: 6) { $0.sell.document = "two words" },
    ]

    static let reservations: [Spoilt] = [
        .init("reservation_id", required, at: reserve) { $0.reserve.reservationID = "" },
        .init("owner.kind", required, at: reserve) { $0.reserve.owner.kind = .unspecified },
        .init("owner.kind", "is not a value that this node knows", at: reserve) {
            $0.reserve.owner.kind = .UNRECOGNIZED(4)
        },
        .init("owner.reference", required, at: reserve) { $0.reserve.owner.reference = "" },
        .init("lines", "must not be empty", at: reserve) { $0.reserve.lines = [] },
        .init("lines[1].quantity", quantity, at: reserve) { $0.reserve.lines[1].quantity = 0 },
        .init("ttl_ms", "must be 1 to 86400000 ms", at: reserve) { $0.reserve.ttlMs = 0 },
        .init("ttl_ms", "must be 1 to 86400000 ms", at: reserve) { $0.reserve.ttlMs = 86_400_001 },
        .init("ttl_ms", "must be 1 to 86400000 ms", at: 8) { $0.extend.ttlMs = .max },
        .init("replaces_id", identifier, at: reserve) { $0.reserve.replacesID = " " },
        .init("reservation_id", identifier, at: 8) { $0.extend.reservationID = "å" },
        .init("reservation_id", required, at: 9) { $0.confirm.reservationID = "" },
        .init("order_reference", identifier, at: 9) { $0.confirm.orderReference = long },
        .init("reservation_id", required, at: 11) { $0.fulfill.reservationID = "" },
        .init("lines[0].quantity", quantity, at: 11) { $0.fulfill.lines[0].quantity = -4 },
        .init("reservation_id", required, at: 13) { $0.release.reservationID = "" },
        .init("lines[1].sku", article, at: 13) { $0.release.lines[1].sku = "a  b" },
        .init("reason", identifier, at: 13) { $0.release.reason = "å" },
    ]
}

@Suite struct ViolationTests {
    @Test(arguments: Spoilt.identities + Spoilt.catalogue + Spoilt.movements + Spoilt.reservations)
    func `an invalid field is reported with its path and description`(spoilt: Spoilt) {
        let expected = InvalidRequest(violations: [
            FieldViolation(field: spoilt.field, description: spoilt.description)
        ])
        #expect(throws: expected) { try Request(spoilt.command) }
    }

    @Test func `violations name the fields of purchasing, also inside lists`() {
        func expect(
            _ field: String,
            _ text: String,
            at index: Int,
            _ spoil: (inout ProtoCommand) -> Void
        ) {
            var command = ProtoCommand(Samples.request(Samples.purchasingCommands[index]))
            spoil(&command)
            let invalid = #expect(throws: InvalidRequest.self) { try Request(command) }
            #expect(invalid?.violations.first == FieldViolation(field: field, description: text))
        }
        expect("items[1].sku", Spoilt.required, at: 0) { $0.setSupplier.items[1].sku = "" }
        expect("removing[0]", Spoilt.article, at: 0) { $0.setSupplier.removing = [" "] }
        expect("expected", CalendarDate.form, at: 1) { $0.createPurchaseOrder.expected = "soon" }
        expect("order", Spoilt.required, at: 2) { $0.updatePurchaseOrder.order = "" }
        expect("action", "is not a value that this node knows", at: 2) {
            $0.updatePurchaseOrder.action = .UNRECOGNIZED(9)
        }
        expect("order", PurchaseOrderID.form, at: 4) { $0.bookInvoice.order = "twelve" }
        expect("points[0].location_id", Spoilt.required, at: 5) {
            $0.setReorderPoints.points[0].locationID = ""
        }
    }

    @Test func `an empty command reports every missing field`() {
        var command = ProtoCommand()
        command.reserve = ProtoReserveRequest()
        let invalid = #expect(throws: InvalidRequest.self) { try Request(command) }
        #expect(
            invalid?.violations.map(\.field) == [
                "request_id", "actor", "reservation_id", "owner.kind", "owner.reference", "lines",
                "ttl_ms",
            ]
        )
    }

    @Test func `the number of reported violations is capped`() {
        var command = ProtoCommand()
        command.sell.requestID = "r"
        command.sell.actor = "a"
        command.sell.lines = Array(repeating: ProtoStockLine(), count: 1_000)
        let invalid = #expect(throws: InvalidRequest.self) { try Request(command) }
        #expect(invalid?.violations.count == LedgerLimits.violationsMax)
    }
}
