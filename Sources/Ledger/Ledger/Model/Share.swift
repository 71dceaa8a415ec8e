extension Int128 {
    /// What becomes of the fraction of a share.
    package enum Rounding {
        case towardZero
        /// To the nearest number, with a half going away from zero.
        case nearest
    }

    /// Returns `self × part ÷ whole`, or 0 unless `whole` is positive.
    ///
    /// Every amount, cost and quantity is divided here. The product may exceed 128 bits, but the result must not.
    package func share(_ part: Int128, of whole: Int128, rounding: Rounding) -> Int128 {
        guard whole > 0 else { return 0 }
        let product = magnitude.multipliedFullWidth(by: part.magnitude)
        let (quotient, remainder) =
            product.high == 0
            ? product.low.quotientAndRemainder(dividingBy: whole.magnitude)
            : whole.magnitude.dividingFullWidth(product)
        let roundsUp = rounding == .nearest && remainder * 2 >= whole.magnitude
        return (Int128(quotient) + (roundsUp ? 1 : 0)) * signum() * part.signum()
    }

    /// Returns the share of a payment or a discount, rounded down, which is never negative and at most all of it.
    package func portion(_ part: Int128, of whole: Int128) -> Int128 {
        guard self > 0, part > 0 else { return 0 }
        return share(Swift.min(part, whole), of: whole, rounding: .towardZero)
    }
}

extension Int64 {
    /// Returns `self × part ÷ whole`, limited to `limit` on both sides of zero, or 0 unless `whole` is positive.
    package func share(
        _ part: Int64,
        of whole: Int64,
        rounding: Int128.Rounding,
        limit: Int64 = .max
    ) -> Int64 {
        let exact = Int128(self).share(Int128(part), of: Int128(whole), rounding: rounding)
        return Swift.max(-limit, Swift.min(Int64(clamping: exact), limit))
    }
}
