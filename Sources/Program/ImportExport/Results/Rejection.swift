/// Why a line of a file was not imported.
package struct Rejection: Error, Equatable, Sendable {
    /// A word for programs; the ledger's own reasons come as they are.
    package var reason: String
    /// In English, for people.
    package var message: String
}

extension Rejection {
    /// One of the reasons that are found before the ledger is asked.
    init(_ reason: Reason, _ message: String) {
        self.reason = reason.rawValue
        self.message = message
    }

    /// What is wrong with a line itself.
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
        /// A row says too little for something that isn't there yet.
        case isNew = "NOT_THERE_YET"
        /// Two rows say something about the same.
        case repeated = "REPEATED"
        /// A count would leave less than nothing.
        case belowZero = "BELOW_ZERO"
    }
}
