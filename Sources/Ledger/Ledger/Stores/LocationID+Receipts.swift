extension LocationID {
    /// The beginning of the numbers of the receipts that the store's agent issues, short enough for a reference.
    package var receiptPrefix: String { "\(text.prefix(32))-" }
}
