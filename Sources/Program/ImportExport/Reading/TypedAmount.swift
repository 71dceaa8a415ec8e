import Tabular

/// Reads a single amount as a person types it, where no other number shows its format.
package enum TypedAmount {
    /// Returns the amount with a decimal point and no other separator, such as `1299.90` for `R$ 1.299,90`.
    ///
    /// Any other text is returned unchanged. So `1.299` has a decimal point, and `1,299`, which may mean either, is no
    /// number.
    package static func plain(_ text: String, in currency: String) -> String {
        let sign: DecimalSign =
            if case .decimal(let sign) = NumberShape(text) { sign } else { .point }
        guard NumberShape(text) != .open(.comma), !text.contains(/[0-9][eE]/),
            text.last != ".", text.last != ",", text.first != ".", text.first != "+",
            let number = try? NumberText(text, sign),
            number.mark.isEmpty || CurrencyMark.fits(number.mark, currency)
        else { return text }
        return number.digits
    }
}
