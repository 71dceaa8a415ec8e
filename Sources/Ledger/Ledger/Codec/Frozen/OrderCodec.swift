import Bytes

/// Encodes the prices, payments and refunds of orders and sales.
extension [UInt8] {
    mutating func append(details: OrderDetails, at time: LogTime) {
        if !details.costs.isEmpty {
            appendExtensionMark()
            append(costs: details.costs)
        }
        append(details.terms.map { $0.decimals.isEmpty ? 1 : 2 } ?? 0)
        if let terms = details.terms {
            append(count: terms.prices.count)
            for price in terms.prices { append(priceIfAny: price) }
            append(prices: terms.total)
            append(bool: terms.payBy != nil)
            if let payBy = terms.payBy { append(distanceFrom: time, to: payBy) }
            append(bool: terms.isExpired)
            if !terms.decimals.isEmpty {
                append(count: terms.decimals.count)
                for places in terms.decimals { append(count: places) }
            }
        }
        append(identifierIfAny: details.payment?.reference)
        if let payment = details.payment { append(distanceFrom: time, to: payment.time) }
        append(count: details.tillPayments.count)
        for paid in details.tillPayments {
            append(identifier: paid.receipt)
            append(money: paid.amount)
            append(signed: paid.listAmount)
        }
        append(refunds: details.refunds)
    }

    mutating func append(refunds: [Refund]) {
        append(count: refunds.count)
        for refund in refunds {
            append(identifierIfAny: refund.id)
            append(paymentIfAny: refund.payment)
            append(varint: refund.version)
        }
    }

    mutating func append(receiptIfAny receipt: SaleReceipt?) {
        append(receipt.map { $0.totals.isEmpty ? 1 : 2 } ?? 0)
        guard let receipt else { return }
        append(prices: receipt.prices)
        append(paymentIfAny: receipt.payment)
        if !receipt.totals.isEmpty { append(signedList: receipt.totals) }
    }

    mutating func append(paymentIfAny payment: Payment?) {
        append(bool: payment != nil)
        if let payment { append(payment: payment) }
    }

    mutating func append(linePrices lines: [LinePrice]) {
        append(count: lines.count)
        for line in lines {
            append(identifier: line.sku)
            append(identifier: line.location)
            append(priceIfAny: line.price)
        }
    }
}

extension ByteCursor {
    mutating func orderDetails(
        _ bytes: RawSpan,
        at time: LogTime
    ) throws(LedgerCodecError) -> OrderDetails {
        var details = OrderDetails()
        if try skipExtensionMark(bytes) { details.costs = try costs(bytes) }
        let form = try form(bytes)
        if form > 0 {
            details.terms = OrderTerms(
                prices: try list(ofAtLeast: 1, bytes) { cursor throws(LedgerCodecError) in
                    try cursor.priceIfAny(bytes)
                },
                total: try prices(bytes),
                payBy: try bool(bytes) ? try self.time(bytes, after: time) : nil,
                isExpired: try bool(bytes)
            )
        }
        if form == 2 { details.terms?.decimals = try decimals(bytes) }
        if let reference: Reference = try identifierIfAny(bytes) {
            details.payment = OrderPayment(
                reference: reference,
                time: try self.time(bytes, after: time)
            )
        }
        details.tillPayments = try list(ofAtLeast: 5, bytes) { cursor throws(LedgerCodecError) in
            TillPayment(
                receipt: try cursor.identifier(bytes),
                amount: try cursor.money(bytes),
                listAmount: try cursor.signed(bytes)
            )
        }
        details.refunds = try refunds(bytes)
        guard details != OrderDetails() else { throw .notCanonical }
        return details
    }

    /// Reads the byte before terms or a receipt: 0 if they are absent, 1 if present, and 2 with measured lines.
    private mutating func form(_ bytes: RawSpan) throws(LedgerCodecError) -> UInt8 {
        let form = try byte(bytes)
        guard form <= 2 else { throw .outOfRange }
        return form
    }

    private mutating func decimals(_ bytes: RawSpan) throws(LedgerCodecError) -> [Int] {
        let decimals = try list(ofAtLeast: 1, bytes) { cursor throws(LedgerCodecError) in
            Int(try cursor.byte(bytes))
        }
        guard let most = decimals.max() else { throw .notCanonical }
        guard most <= Measure.decimalsMax else { throw .outOfRange }
        return decimals
    }

    mutating func refunds(_ bytes: RawSpan) throws(LedgerCodecError) -> [Refund] {
        try list(ofAtLeast: 3, bytes) { cursor throws(LedgerCodecError) in
            Refund(
                id: try cursor.identifierIfAny(bytes),
                payment: try cursor.paymentIfAny(bytes),
                version: try cursor.varint(bytes)
            )
        }
    }

    mutating func receiptIfAny(_ bytes: RawSpan) throws(LedgerCodecError) -> SaleReceipt? {
        let form = try form(bytes)
        guard form > 0 else { return nil }
        var receipt = SaleReceipt(prices: try prices(bytes), payment: try paymentIfAny(bytes))
        guard form == 2 else { return receipt }
        receipt.totals = try signedList(bytes)
        guard !receipt.totals.isEmpty else { throw .notCanonical }
        return receipt
    }

    mutating func paymentIfAny(_ bytes: RawSpan) throws(LedgerCodecError) -> Payment? {
        try bool(bytes) ? try payment(bytes) : nil
    }

    mutating func linePrices(_ bytes: RawSpan) throws(LedgerCodecError) -> [LinePrice] {
        try list(ofAtLeast: 5, bytes) { cursor throws(LedgerCodecError) in
            LinePrice(
                sku: try cursor.identifier(bytes),
                location: try cursor.identifier(bytes),
                price: try cursor.priceIfAny(bytes)
            )
        }
    }
}
