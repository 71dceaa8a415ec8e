/// The rates at which goods move without a scan, each as a share of the value of sales.
///
/// The National Retail Security Survey of 2023 puts shrinkage at 1.6 % of sales, and theft at 65 % of that. The survey
/// of 2017 gives 21.3 % to administrative errors and 5.4 % to vendors. Breakage stands for the remaining 8.3 %.
package struct UnseenLosses: Sendable {
    private static let shrinkage = 0.016

    let theft: Double
    let wrongVariant: Double
    let shortDelivery: Double
    let breakage: Double

    /// Creates the published rates, multiplied by `scale`.
    package init(scale: Double) {
        let total = scale * Self.shrinkage
        (theft, wrongVariant) = (0.65 * total, 0.213 * total)
        (shortDelivery, breakage) = (0.054 * total, 0.083 * total)
    }
}
