/// A location's bound on what one line may change, which keeps a barcode from being booked as a quantity.
///
/// It holds for the commands that neither stock nor a document limits, and never for facts.
extension Command {
    /// The refusal of the first line beyond its location's bound, of which 0 is none.
    ///
    /// - Precondition: The command is valid.
    package func unusualQuantity<Failure>(
        _ bound: (LocationID) throws(Failure) -> Int32
    ) throws(Failure) -> Refusal? {
        guard obeysQuantityBound else { return nil }
        for line in physicalLines {
            guard let location = line.location else { continue }
            let bound = try bound(location)
            if bound > 0, line.change.magnitude > bound {
                return .quantityUnusual(line.sku, location, bound: bound)
            }
        }
        return nil
    }
}
