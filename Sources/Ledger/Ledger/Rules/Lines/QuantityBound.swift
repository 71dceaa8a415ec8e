/// Checks a location's quantity bound, which catches a barcode that was scanned into a quantity field.
///
/// The bound applies only to commands whose quantities neither stock nor a document limits, and never to facts.
extension Command {
    /// Returns the refusal for the first line that exceeds its location's bound; a bound of 0 means no limit.
    ///
    /// The bound counts whole units.
    /// - Precondition: The command has passed validation.
    package func unusualQuantity<Failure>(
        measure: (SKU) -> Measure = { _ in .piece },
        _ bound: (LocationID) throws(Failure) -> Int32
    ) throws(Failure) -> Refusal? {
        guard obeysQuantityBound else { return nil }
        for line in physicalLines {
            guard let location = line.location else { continue }
            let bound = try bound(location)
            if bound > 0,
                line.change.magnitude > measure(line.sku).steps(wholeUnits: Quantity(bound))
            {
                return .quantityUnusual(line.sku, location, bound: bound)
            }
        }
        return nil
    }
}
