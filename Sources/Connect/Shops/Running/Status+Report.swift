import ConnectSupport
import Ledger
import ShopCore

extension ShopSync.Status {
    /// Returns the health and the metrics of a shop whose connector has run since `start`.
    func report(
        of channel: Channel,
        feedProblem: String?,
        since start: LogTime,
        at now: LogTime
    ) -> ComponentStatus {
        let name = channel.name.text
        var problems = [feedProblem].compactMap { $0 } + failures
        // A call that waits for a lock doesn't fail until its timeout.
        let lagMax = Milliseconds(max(15_000, 3 * channel.pollInterval.rawValue))
        if problems.isEmpty, now > (ordersReadAt ?? start).advanced(by: lagMax) {
            problems.append(
                "the newest orders haven't been read for over \(lagMax.rawValue / 1_000) s: "
                    + "the shop is slow or locked, or a backlog is being read"
            )
        }
        if heldProducts > 0 {
            problems.append(
                "\(heldProducts) products would fall to zero without a sale, and are held back: "
                    + "correct the ledger, or run 'estoque-connect shop release \(name)'"
            )
        }
        problems +=
            Self.first(of: orderProblems, "order") + Self.first(of: productProblems, "product")
        let values: [(String, String, Int)] = [
            ("bookings_total", "Orders and revisions that the ledger accepted.", bookings),
            (
                "writes_total", "Changes of a product's stock or price that the shop accepted.",
                writes
            ),
            (
                "reports_total", "Shipments and cancellations that were reported to the shop.",
                reports
            ),
            ("orders_followed", "Orders that are open, or have work left.", followedOrders),
            (
                "order_problems", "Orders that are not booked or reported in full.",
                orderProblems.count
            ),
            ("products", "The shop's products that have a SKU.", products),
            ("products_unmatched", "Products that the ledger has no item for.", unmatchedProducts),
            ("products_waiting", "Comparisons and pushes that are waiting.", waitingProducts),
            ("products_held", "Falls to zero that wait for 'shop release'.", heldProducts),
            (
                "product_problems", "Products whose change the shop doesn't take.",
                productProblems.count
            ),
        ]
        var metrics = values.map { Metric("shop_\($0)", $1, ["shop": name], Double($2)) }
        if let ordersReadAt {
            let lag = Double(now.microseconds - ordersReadAt.microseconds) / 1e6
            let help = "The time since the shop's newest orders were read."
            metrics.append(Metric("shop_lag_seconds", help, ["shop": name], lag))
        }
        return ComponentStatus(
            problem: problems.isEmpty ? nil : problems.joined(separator: "; "),
            metrics: metrics
        )
    }

    private static func first(of problems: [String: String], _ noun: String) -> [String] {
        let shown = problems.sorted { $0.key < $1.key }.prefix(5).map { "\(noun) \($0): \($1)" }
        let rest = problems.count - shown.count
        return shown + (rest > 0 ? ["and \(rest) more \(noun)s"] : [])
    }
}
