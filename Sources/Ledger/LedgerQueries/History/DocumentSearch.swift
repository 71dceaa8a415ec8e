package import Ledger
import LedgerDatabase
import SQLiteSupport

/// Lists the documents at the list's locations that have a number, newest first and in one page.
///
/// Of archived documents, only receipts are found. Invoices have no index by number, so only the newest
/// ``ListLimits/decodedMax`` of them are compared.
package struct DocumentSearch: ListQuery {
    package enum Kind: String, CaseIterable, Sendable {
        case sale = "SALE"
        /// An order that was paid or refunded at a till, under the number of that receipt.
        case order = "ORDER"
        case transfer = "TRANSFER"
        case purchaseOrder = "PURCHASE_ORDER"
        case invoice = "INVOICE"
        /// A delivery without a purchase order.
        case delivery = "DELIVERY"
    }

    package struct Row: Equatable, Sendable {
        package var kind: Kind
        /// The document's id; an invoice has its purchase order's, and a delivery its journal entry's.
        package var id: String
        /// The number that matched, as it is stored.
        package var number: String
        package var location: LocationID
        package var time: LogTime
    }

    /// The maximum number of journal rows that are read for one spelling of one kind of number.
    private static let rowsMax = 256

    private let spellings: [Reference]

    /// Creates the search for a number as people type it: `nf 8812` and `8812` both find `NF-8812`.
    package init(_ text: String) {
        let words = text.split(whereSeparator: \.isWhitespace)
        var texts = [words.joined(separator: "-"), words.joined()]
        if Self.isNumber(texts[0]) { texts += ["NF-" + texts[0], "PO" + texts[0]] }
        spellings = Set(texts.flatMap { [$0, $0.uppercased(), $0.lowercased()] }).sorted()
            .compactMap { Reference($0) }
    }

    package func page(in context: ListContext) throws -> ListPage<Row> {
        var found = try invoices(context)
        for number in spellings {
            found += try receipts(number, context) + journalled(number, context)
            guard let id = PurchaseOrderID(number.text),
                let order = try context.reader.purchaseOrder(numbered: UInt64(id.number)),
                context.covers(order.location)
            else { continue }
            found.append(
                Row(
                    kind: .purchaseOrder,
                    id: number.text,
                    number: number.text,
                    location: order.location,
                    time: order.created
                )
            )
        }
        for number in try wholeReceiptNumbers(context) { found += try receipts(number, context) }
        var seen: Set<[String]> = []
        let rows = found.filter { seen.insert([$0.kind.rawValue, $0.id, $0.number]).inserted }
        return context.page(Array(rows.sorted { $0.time > $1.time }.prefix(context.request.size)))
    }

    /// Returns each store's receipt number for a search that has only the day and the counter, such as `270109-3`.
    private func wholeReceiptNumbers(_ context: ListContext) throws -> [Reference] {
        guard let end = spellings.first(where: { $0.text.wholeMatch(of: /\d{6}-[\d.]+/) != nil })
        else { return [] }
        return try context.locations.compactMap {
            Reference(try context.site($0).location.id.receiptPrefix + end.text)
        }
    }

    private func receipts(_ number: Reference, _ context: ListContext) throws -> [Row] {
        let rows: [JournalRow]
        do throws(DatabaseError) {
            rows = try context.reader.rows(withReceipt: number, limit: Self.rowsMax)
        } catch {
            // A volume that this node lacks must not hide the other documents.
            guard error.code == .volumeMissing || error.code == .notKept else { throw error }
            return []
        }
        return try rows.reversed().compactMap { try document(of: $0, number, context) }
    }

    /// Returns the sales and transfers with this id, and the transfers and deliveries with this reference.
    private func journalled(_ number: Reference, _ context: ListContext) throws -> [Row] {
        let reader = context.reader
        let (cut, last) = (try reader.rows.cut().sequence, context.header.journalSequence)
        guard cut < last else { return [] }
        let (sale, transfer) = (SaleID(unchecked: number.text), TransferID(unchecked: number.text))
        let hashes = [
            reader.hasher.hash(sale), reader.hasher.hash(transfer), reader.hasher.hash(number),
        ]
        var found: [Row] = []
        for hash in hashes {
            let sequences = try reader.sequences(
                IndexTermRange(IndexTerm(hash: hash)),
                in: cut + 1...last,
                newestFirst: true,
                limit: Self.rowsMax
            )
            for sequence in sequences {
                let row = try reader.anyRow(sequence)
                let isNamed =
                    switch row.kind {
                    case .sell: row.saleID == sale
                    case .createTransfer: row.transfer?.id == transfer || row.document == number
                    case .receive: row.document == number
                    default: false
                    }
                if isNamed, let match = try document(of: row, number, context) {
                    found.append(match)
                }
            }
        }
        return found
    }

    /// Returns the document that a journal row made or changed, unless it belongs to other locations.
    private func document(
        of row: JournalRow,
        _ number: Reference,
        _ context: ListContext
    ) throws -> Row? {
        let (kind, id, locations): (Kind, String, [LocationID])
        switch row.carried {
        case .sale(let sale)?:
            (kind, id, locations) = (.sale, sale.id.text, sale.lines.map(\.location))
        case .reservation(let order)?:
            (kind, id, locations) = (.order, order.id.text, order.lines.map(\.location))
        case .transfer(let transfer)?:
            (kind, id, locations) = (.transfer, transfer.id.text, [transfer.to, transfer.from])
        case nil:
            guard row.kind == .receive else { return nil }
            let places = try row.movements.map { try context.site($0.key.location).location.id }
            (kind, id, locations) = (.delivery, String(row.sequence), places)
        }
        return locations.first(where: context.covers).map {
            Row(kind: kind, id: id, number: number.text, location: $0, time: row.logTime)
        }
    }

    private func invoices(_ context: ListContext) throws -> [Row] {
        guard spellings.contains(where: { $0.text.contains(where: \.isNumber) }) else { return [] }
        let numbers = Set(spellings.map { Self.invoiceNumber($0.text) })
        let keys = Set(spellings.map(\.text))
        var found: [Row] = []
        _ = try context.reader.scan(
            .invoice,
            DatabaseReader.allPlaces,
            newestFirst: true,
            while: !context.isFull(found)
        ) { _, record in
            context.decodesLeft -= 1
            guard case .invoice(let invoice) = record, invoice.takenBack == nil,
                context.covers(invoice.location),
                keys.contains(invoice.key.text)
                    || numbers.contains(Self.invoiceNumber(invoice.number))
            else { return }
            found.append(
                Row(
                    kind: .invoice,
                    id: invoice.order.description,
                    number: invoice.number.isEmpty ? invoice.key.text : invoice.number,
                    location: invoice.location,
                    time: invoice.booked
                )
            )
        }
        return found
    }

    /// Returns an invoice's number without what its printed form adds: `NF-e 000.008.812` is `8812`.
    private static func invoiceNumber(_ text: String) -> String {
        let plain = text.uppercased().filter { !"-. ".contains($0) }
        let digits = plain.trimmingPrefix("NFE").trimmingPrefix("NF").drop { $0 == "0" }
        return isNumber(digits) ? String(digits) : text.uppercased()
    }

    private static func isNumber(_ text: some StringProtocol) -> Bool {
        !text.isEmpty && text.allSatisfy(\.isNumber)
    }
}
