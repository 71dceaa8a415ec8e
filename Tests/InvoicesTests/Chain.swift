import Ledger
import NFe

@testable import Invoices

let coffeeCode = "7891000100103"
let caseCode = "17891000100100"

/// A ledger with one supplier, two stores and four items.
struct Chain: InvoiceSource {
    var sellers: [Supplier]
    var listed: [SupplierItem] = []
    var places: [Location]
    var orders: [PurchaseOrder] = []
    var received: [Delivery] = []
    var catalogue: [Item]

    init() {
        var aurora = Supplier(id: SupplierID(unchecked: "aurora"), name: "Aurora", currency: "BRL")
        aurora.taxID = "11222333000181"
        sellers = [aurora]
        places = ["centro", "praia"].map {
            Location(
                id: LocationID(unchecked: $0),
                name: $0,
                kind: .store,
                priority: 0,
                sellsOnline: true,
                state: .active,
                version: 1
            )
        }
        places[0].taxId = "44555666000181"
        catalogue = ["coffee", "cheese", "six-pack", "book"].map {
            Item(
                sku: SKU(unchecked: $0),
                title: $0,
                attributes: [],
                price: 0,
                currency: "",
                state: .active,
                version: 1
            )
        }
        (catalogue[0].barcodes, catalogue[0].cases) = ([coffeeCode], ["\(caseCode)=12"])
        catalogue[1].measure = Measure(unit: "kg", decimals: 3)
        catalogue[3].title = "A history of 7899999999999"
    }

    mutating func list(
        _ sku: String,
        code: String = "CAF-500",
        pack: Quantity = 1,
        unit: String = ""
    ) {
        listed.append(
            SupplierItem(sku: SKU(unchecked: sku), code: code, packSize: pack, packUnit: unit)
        )
    }

    mutating func order(
        _ number: UInt32,
        at place: Int = 0,
        _ state: PurchaseOrder.State = .ordered,
        invoiced: Quantity = 0
    ) {
        var order = PurchaseOrder(
            id: PurchaseOrderID(number: number),
            supplier: sellers[0].id,
            supplierName: "Aurora",
            location: places[place].id,
            currency: "BRL",
            created: LogTime(microseconds: 0)
        )
        order.state = state
        order.lines = [PurchaseOrderLine(sku: catalogue[0].sku, ordered: 24)]
        order.lines[0].received = state == .closed ? 24 : 0
        order.lines[0].invoiced = invoiced
        orders.append(order)
    }

    /// Answers for a line, and stores its code, pack and fingerprint as the ledger does.
    mutating func teach(_ line: SampleInvoice.Line, _ answer: InvoiceChoices.Answer) async throws {
        for taught in try await review(line, choosing: { $0.answers[1] = answer }).lines
            .invoiceLines
        {
            listed = []
            list(taught.sku.text, code: taught.code, pack: taught.packSize, unit: taught.packUnit)
            listed[0].fingerprint = taught.fingerprint
        }
    }

    func suppliers() -> [Supplier] { sellers }
    func items(of supplier: SupplierID) -> [SupplierItem] { listed }
    func locations() -> [Location] { places }
    func invoices(key: InvoiceKey?) -> [Invoice] { [] }
    func order(_ id: PurchaseOrderID) -> PurchaseOrder? { orders.first { $0.id == id } }
    func orders(of supplier: SupplierID) -> [PurchaseOrder] { orders }
    func deliveries(at location: LocationID, in period: Range<LogTime>) -> [Delivery] { received }
    func items(_ skus: [SKU]) -> [Item] { catalogue.filter { skus.contains($0.sku) } }

    func search(_ text: String) -> Item? {
        catalogue.first { $0.has(ItemCode(text)) || $0.title.hasSuffix(text) }
    }

    func review(
        _ lines: SampleInvoice.Line...,
        choosing choose: (inout InvoiceChoices) -> Void = { _ in }
    ) async throws -> InvoiceReview {
        var choices = InvoiceChoices()
        choose(&choices)
        return try await InvoiceReview.of(SampleInvoice(lines: lines).read(), choices, in: self)
    }

    func match(_ line: SampleInvoice.Line) async throws -> LineMatch {
        try await review(line).lines[0]
    }
}
