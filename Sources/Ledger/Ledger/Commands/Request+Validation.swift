extension Request {
    /// Returns up to `violationsMax` invalid fields; the request may enter the log only if there are none.
    ///
    /// Checks that depend on the ledger's state, such as for an unknown SKU, happen when the entry is applied.
    public func validate() -> [FieldViolation] {
        var validation = Validation(limit: LedgerLimits.violationsMax)
        validation.check(self)
        return validation.violations
    }

    /// Returns the first invalid field, so that the rules can refuse a request that bypassed the API's validation.
    func firstViolation() -> FieldViolation? {
        var validation = Validation(limit: 1)
        validation.check(self)
        return validation.violations.first
    }
}
