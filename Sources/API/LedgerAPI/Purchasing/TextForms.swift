import Ledger

extension PurchaseOrderID {
    /// The form of the text, as an error message to be placed after a field's name.
    package static let form = "must be the number of a purchase order, such as PO123"
}

extension CalendarDate {
    /// The form of the text, as an error message to be placed after a field's name.
    package static let form = "must be a date such as 2027-01-31"
}
