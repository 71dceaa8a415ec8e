/// The reason why a line of a file was not imported.
package struct Rejection: Error, Equatable, Sendable {
    /// A machine-readable code: either a `Rejection.Reason`, or the ledger's own reason.
    package var reason: String
    /// An English explanation for the user.
    package var message: String
}

extension Rejection {
    /// Creates a rejection for a problem that the import finds itself, before it sends the line.
    init(_ reason: Reason, _ message: String) {
        self.reason = reason.rawValue
        self.message = message
    }

    /// The problems that the import finds in a line itself, without sending it to the ledger.
    enum Reason: String, CaseIterable, Sendable {
        case malformedCSV = "MALFORMED_CSV"
        case wrongColumns = "WRONG_COLUMNS"
        case invalidSKU = "INVALID_SKU"
        case invalidLocation = "INVALID_LOCATION"
        case invalidQuantity = "INVALID_QUANTITY"
        case invalidPrice = "INVALID_PRICE"
        case invalidWord = "INVALID_WORD"
        case invalidDocument = "INVALID_DOCUMENT"
        case invalidNumber = "INVALID_NUMBER"
        case malformed = "MALFORMED"
        /// A cell holds an error, or a formula without a result.
        case invalidCell = "INVALID_CELL"
        /// The journal no longer has the rows that would show whether the line was imported before.
        case historyDropped = "HISTORY_DROPPED"
        /// The row would create an item or location, but lacks a required field.
        case isNew = "NOT_THERE_YET"
        /// Another row of the file has the same subject, such as the same SKU.
        case repeated = "REPEATED"
        /// The SKU that would be made for a row belongs to another item.
        case skuTaken = "SKU_TAKEN"
        /// Another row has the same product and options under another SKU.
        case sameVariant = "SAME_VARIANT"
        /// A count would make the stock on hand negative.
        case belowZero = "BELOW_ZERO"
        /// Opening stock was given for a level that already has other stock.
        case hasStock = "HAS_STOCK"
        case invalidSupplier = "INVALID_SUPPLIER"
        case invalidDate = "INVALID_DATE"
        /// Another line of the same purchase order was refused.
        case orderIncomplete = "ORDER_INCOMPLETE"
        /// The purchase order exists, with other lines.
        case orderDiffers = "ORDER_DIFFERS"
    }
}
