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

/// An argument of the form `SKU=FIRST` or `SKU=FIRST:SECOND`, whose parts are converted once more is known.
struct PairArgument: ItemArgument {
    let sku: SKU
    private let first: TypedQuantity
    private let second: Substring?
    private let shown: String

    init(_ text: String, form: String) throws {
        shown = "'\(Printable.text(text))'"
        let equals = text.lastIndex(of: "=")
        let parts =
            equals.map {
                text[$0...].dropFirst().split(separator: ":", omittingEmptySubsequences: false)
            } ?? []
        guard let equals, parts.count <= 2, !parts.contains(where: \.isEmpty) else {
            throw ValidationError(text, mustBe: form)
        }
        sku = try Arguments.identifier(String(text[..<equals]))
        first = TypedQuantity(parts[0])
        second = parts.dropFirst().first
    }

    /// Reads the parts as a quantity and a total cost.
    func purchaseLine(_ measures: Measures, currency: String) throws -> PurchaseLine {
        PurchaseLine(
            sku: sku,
            quantity: try first.steps(of: sku, measures, named: "\(shown): the quantity"),
            cost: try second.map { try minorUnits(String($0), in: currency) }
        )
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

/// Parses a cost such as `30.00`.
func minorUnits(_ text: String, in currency: String) throws -> Int64 {
    try Arguments.money(text, currency, named: "the cost '\(Printable.text(text))'").amount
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
