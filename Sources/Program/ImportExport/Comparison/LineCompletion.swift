import CLIOutput
import Ledger
import LedgerAPI
import Tabular

/// The parts of a line that only the ledger's current rows can settle.
package struct LineCompletion: Sendable {
    /// Whether the line is opening stock, which may only be booked where there is none yet.
    var isOpening = false
    /// Whether the line's barcodes are added to the item's, which may include codes that were attached at a till.
    var addsBarcodes = false
    /// The text of a price without a currency, which takes the currency that the item already has, or else the ledger's.
    var barePrice: (text: String, sign: DecimalSign, ledgerCurrency: String)?
}

extension CurrentState {
    /// Returns a line's command with its completion applied, or nil if the ledger is already in that state.
    func completed(_ command: Command, by completion: LineCompletion) throws(Rejection) -> Command?
    {
        func money(in currency: String?) throws(Rejection) -> Money? {
            guard let (text, sign, standard) = completion.barePrice else { return nil }
            let present = currency ?? ""
            return try FieldText.price(
                text,
                sign,
                currency: present.isEmpty ? standard : present
            )
        }
        switch command {
        case .upsertItem(var edit):
            let item = items[edit.sku]
            if let price = try money(in: item?.currency) {
                (edit.values.price, edit.values.currency) = (price.amount, price.currency)
            }
            if completion.addsBarcodes, let item {
                edit.values.barcodes =
                    item.barcodes + edit.values.barcodes.filter { !item.has(ItemCode($0)) }
            }
            if edit.fields.contains(.unit), !edit.fields.contains(.decimals),
                edit.unit != item?.unit ?? ""
            {
                edit.decimals = Int32(Measure.defaultDecimals(for: edit.unit))
                edit.fields.insert(.decimals)
            }
            return try remaining(of: edit.command)
        case .setOffer(var edit):
            let own = offers[LevelIdentifiers(edit.sku, at: edit.location)]?.price?.currency
            if let price = try money(in: own ?? items[edit.sku]?.currency) {
                edit.values.price = price
            }
            return try remaining(of: .setOffer(edit))
        case .adjust(let adjust) where completion.isOpening:
            let line = adjust.lines[0]
            let onHand = levels[line.level]?.onHand ?? 0
            guard onHand != 0 else { return command }
            guard onHand != line.quantity else { return nil }
            let label = measures[line.sku].label
            throw Rejection(
                .hasStock,
                """
                \(line.location) already has \(label(onHand)) of \(line.sku), so an opening stock of \
                \(label(line.quantity)) can't be booked: correct the stock with a count
                """
            )
        default: return try remaining(of: command)
        }
    }
}
