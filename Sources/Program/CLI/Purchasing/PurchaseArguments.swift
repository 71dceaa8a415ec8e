import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

/// The argument that names the purchase order on which a command acts.
struct PurchaseTarget: ParsableArguments {
    @Argument(help: "The order's number, such as PO12.", transform: PurchaseTarget.number)
    var order: PurchaseOrderID

    static func number(_ text: String) throws -> PurchaseOrderID {
        guard let id = PurchaseOrderID(text.uppercased()) else {
            throw ValidationError("it \(PurchaseOrderID.form)")
        }
        return id
    }
}

/// The options that an order's creation and its edits share.
struct PurchaseDetails: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The day on which the goods should arrive, such as 2027-01-31.",
            valueName: "date"
        ),
        transform: { text -> CalendarDate in
            guard let date = CalendarDate(text) else {
                throw ValidationError("it \(CalendarDate.form)")
            }
            return date
        }
    )
    var expected: CalendarDate?

    @Option(help: "A note on the order.")
    var note: String?
}

/// An argument of the form `SKU=FIRST`, `SKU=FIRST:SECOND` or `SKU=FIRST@SECOND`, whose parts are converted once more is known.
struct PairArgument: ItemArgument {
    let sku: SKU
    private let first: TypedQuantity
    private let second: Substring?
    /// Whether the second part follows an `@`, and so is the cost of one whole unit.
    private let isUnitCost: Bool
    private let shown: String

    static let purchaseForm = "SKU=QUANTITY, SKU=QUANTITY:TOTAL_COST or SKU=QUANTITY@UNIT_COST"
    static let deliveryForm = "SKU=OK or SKU=OK:REJECTED"

    @Sendable static func purchase(_ text: String) throws -> Self {
        try Self(text, separators: ":@", form: purchaseForm)
    }

    @Sendable static func delivery(_ text: String) throws -> Self {
        try Self(text, form: deliveryForm)
    }

    init(_ text: String, separators: String = ":", form: String) throws {
        shown = "'\(Printable.text(text))'"
        guard let equals = text.lastIndex(of: "=") else {
            throw ValidationError(text, mustBe: form)
        }
        let numbers = text[equals...].dropFirst()
        let parts = numbers.split(omittingEmptySubsequences: false) { separators.contains($0) }
        guard parts.count <= 2, !parts.contains(where: \.isEmpty) else {
            throw ValidationError(text, mustBe: form)
        }
        sku = try Arguments.identifier(String(text[..<equals]))
        first = TypedQuantity(parts[0])
        second = parts.dropFirst().first
        isUnitCost = numbers.contains("@")
    }

    /// Reads the parts as a quantity and a cost.
    func purchaseLine(_ measures: Measures, currency: String) throws -> PurchaseLine {
        let quantity = try first.steps(of: sku, measures, named: "\(shown): the quantity")
        guard let text = second.map(String.init) else {
            return PurchaseLine(sku: sku, quantity: quantity)
        }
        let name = "the cost '\(Printable.text(text))'"
        guard isUnitCost else {
            let total = try Arguments.money(text, currency, named: name)
            return PurchaseLine(sku: sku, quantity: quantity, cost: total.amount)
        }
        let cost = try TypedCost(text, in: currency, named: name)
        let total = cost.total(of: quantity, measures[sku])
        guard total > 0 || cost.amount == 0 else {
            throw ValidationError(
                "\(shown): the line's cost would round to 0; order more, or give its total"
            )
        }
        return PurchaseLine(sku: sku, quantity: quantity, cost: total)
    }

    /// Reads the parts as two quantities, of which the second defaults to 0.
    func quantities(_ measures: Measures) throws -> (Quantity, Quantity) {
        func steps(_ typed: TypedQuantity) throws -> Quantity {
            try typed.steps(
                of: sku,
                measures,
                in: 0...LedgerLimits.quantityMax,
                named: "\(shown): each quantity"
            )
        }
        return (try steps(first), try steps(TypedQuantity(second ?? "0")))
    }
}

extension WriteOptions {
    /// Sends a command that is built from what the cluster has stored, and prints its answer.
    func run(reading build: (EstoqueClient) async throws -> Command) async throws {
        let report = try await connection.withClient(actor: author.resolved) { client in
            let command = try await build(client)
            let request = try request { _ in command }
            return Report(try await send(request, to: client), to: request)
        }
        report.print(as: connection.output)
    }
}

extension EstoqueClient {
    func purchaseLines(_ lines: [PairArgument], currency: String) async throws -> [PurchaseLine] {
        let measures = try await measures(of: lines.skus)
        return try lines.map { try $0.purchaseLine(measures, currency: currency) }
    }

    func deliveryLines(_ lines: [PairArgument]) async throws -> [DeliveryLine] {
        let measures = try await measures(of: lines.skus)
        return try lines.map { line in
            let (ok, rejected) = try line.quantities(measures)
            return DeliveryLine(sku: line.sku, ok: ok, rejected: rejected)
        }
    }

    func knownSupplier(_ id: SupplierID) async throws -> Supplier {
        guard let found = try await suppliers(id: id).first else {
            throw EstoqueError(Problem(.supplierNotFound(id)))
        }
        return found
    }

    func knownPurchaseOrder(_ id: PurchaseOrderID) async throws -> PurchaseOrder {
        guard let found = try await purchaseOrder(id) else {
            throw EstoqueError(Problem(.purchaseOrderNotFound(id)))
        }
        return found
    }
}
