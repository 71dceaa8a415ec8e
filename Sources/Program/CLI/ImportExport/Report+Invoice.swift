import CLIOutput
import Invoices
import JSON
import Ledger
import LedgerAPI
import NFe
import Shapes

/// How far `estoque import invoice` got, by the names that its JSON shows.
enum InvoiceOutcome: String {
    case needsAnswers, ready, booked, bookedBefore
}

extension Report {
    init(_ review: InvoiceReview, _ outcome: InvoiceOutcome) {
        let table = Table(
            of: review.lines,
            .right("LINE") { Table.Cell("\($0.line.number)") },
            .left("CODE") { Table.Cell($0.line.code) },
            .left("DESCRIPTION") { Table.Cell(String($0.line.description.prefix(36))) },
            .left("CFOP") { Table.Cell($0.line.cfop) },
            .right("INVOICED") { Table.Cell("\($0.line.sold.text) \($0.line.sold.unit)") },
            .left("SKU") {
                $0.isSkipped
                    ? "-" : $0.item.map { Table.Cell($0.sku.text) } ?? Table.Cell("?", .warning)
            },
            .left("BY") {
                Table.Cell($0.isSkipped ? "left out" : $0.basis?.rawValue.lowercased() ?? "")
            },
            .right("QUANTITY") { match in
                guard let item = match.item, let quantity = match.quantity else {
                    return match.isSkipped ? "-" : Table.Cell("?", .warning)
                }
                return Table.Cell(item.measure.label(quantity))
            },
            .right("COST") { Table.Cell(Money(amount: $0.cost, currency: NFe.currency).text) }
        )
        let json = review.json
        self.init(
            json: ["outcome": .string(outcome.rawValue), "invoice": json],
            tables: review.lines.isEmpty ? [] : [table],
            notes: review.lines.cfopNotes + review.warnings.map(\.text) + review.summary(outcome)
        )
    }
}

extension InvoiceReview {
    /// The number of open lines that get a sentence of their own; the table marks all of them.
    private static let questionsShown = 20

    fileprivate func summary(_ outcome: InvoiceOutcome) -> [String] {
        let place = location?.text ?? ""
        let number = bookedTo?.description ?? ""
        switch outcome {
        case .bookedBefore:
            return ["Nothing was changed: \(invoice.name) is already booked, to order \(number)."]
                + (canBookAgain
                    ? [
                        "That order was cancelled. To book the invoice again, add --again or your answers."
                    ]
                    : [])
        case .booked:
            return (isNewSupplier ? ["Created supplier \(supplier)."] : []) + [
                "Booked \(invoice.name) to order \(number) at \(place)."
            ]
                + (expectsGoods
                    ? ["When the goods arrive, run: estoque purchase receive \(number)"] : [])
        case .ready:
            let target = if case .existing(let id) = order { "order \(id)" } else { "a new order" }
            return (isNewSupplier ? ["Supplier \(supplier) would be created."] : []) + [
                "Nothing was changed: \(invoice.name) would be booked to \(target) at \(place)."
            ]
        case .needsAnswers:
            guard !lines.allSatisfy(\.isSkipped) else {
                return ["Nothing was booked, because all lines are left out."]
            }
            return [
                "Nothing was booked: \(invoice.name) needs answers. Repeat the command with them."
            ] + questions
        }
    }

    private var questions: [String] {
        var questions: [String] = []
        if location == nil {
            questions.append(
                "  No single location has the tax id \(invoice.recipientTaxID ?? "of the recipient"): add --at LOCATION"
            )
        }
        if order == nil {
            questions.append(
                "  Which goods is the invoice for? Add --order new for others than these:"
            )
            questions += openOrders.map { "    --order \($0), which is open" }
            questions += arrivedOrders.map { "    --order \($0), whose goods have arrived" }
            questions += deliveries.map {
                let note = $0.document.map { " with document \($0)" } ?? ""
                return
                    "    --delivery \($0.entry), received without an order on \(CalendarDate($0.time))\(note)"
            }
        }
        let open = lines.filter(\.isOpen)
        for match in open.prefix(Self.questionsShown) {
            questions += match.questions.map { "  Line \(match.line.number)" + match.text(of: $0) }
        }
        if open.count > Self.questionsShown {
            questions.append(
                "  \(open.count - Self.questionsShown) more lines have a ? in the table"
            )
        }
        return questions
    }
}

extension InvoiceReview.Warning {
    fileprivate var text: String {
        switch self {
        case .totalDiffers:
            "Warning: the lines don't add up to the invoice's total. The difference is not part of any item's cost."
        case .otherRecipient:
            "Warning: the invoice is addressed to a tax id that isn't this location's."
        case .orderClosed:
            "The order is closed, so no more goods are expected. The invoice sets the cost of those that arrived."
        case .newTaxesLeftOut:
            "Warning: the invoice shows IBS, CBS or IS, but no total includes them. They are not part of any item's cost."
        case .bookedAgain:
            "This invoice was booked before. That booking no longer counts."
        }
    }
}
