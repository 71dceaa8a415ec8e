import Ledger

/// The refusal cases for unavailable units, counts, stock policies and returns.
extension RefusalTables {
    private static let southClosed: [Command] = [.location(.south, state: .closed)]
    private static let pearArchived: [Command] = [.item(.pear, state: .archived)]

    static let levels: [RefusalCase] = [
        RefusalCase("marking without a reason", .mark(.line(1), reason: nil), .reasonRequired),
        RefusalCase("marking an unknown item", .mark(.line(1, .unknown)), .itemNotFound(.unknown)),
        RefusalCase(
            "marking at an unknown location",
            .mark(.line(1, at: .unknown)),
            .locationNotFound(.unknown)
        ),
        RefusalCase(
            "marking at a closed location",
            after: southClosed,
            .mark(.line(1, at: .south)),
            .locationClosed(.south)
        ),
        RefusalCase(
            "marking an archived item",
            after: pearArchived,
            .mark(.line(1, .pear)),
            .itemArchived(.pear)
        ),
        RefusalCase(
            "marking more than is available, despite a backorder limit",
            after: [.reserve(.first, .line(4)), .policy(backorders: 100)],
            .mark(.line(3), .line(4)),
            .insufficientStock([shortage(asked: 7, available: 6)])
        ),
        RefusalCase(
            "unmarking more than is unavailable",
            after: [.mark(.line(2))],
            .mark(.line(-3)),
            .exceedsUnavailable([shortage(asked: 3, available: 2)])
        ),
        RefusalCase(
            "a shortage is reported before an excess",
            .mark(.line(-1), .line(1, .pear)),
            .insufficientStock([shortage(.pear, asked: 1, available: 0)])
        ),
        RefusalCase(
            "writing off without a reason",
            after: [.mark(.line(1))],
            .writeOff(.line(1), reason: nil),
            .reasonRequired
        ),
        RefusalCase(
            "writing off more than is unavailable",
            after: [.mark(.line(2))],
            .writeOff(.line(2), .line(1)),
            .exceedsUnavailable([shortage(asked: 3, available: 2)])
        ),
        RefusalCase(
            "writing off the unknown",
            .writeOff(.line(1, .unknown)),
            .itemNotFound(.unknown)
        ),
        RefusalCase(
            "writing off at a closed location",
            after: southClosed,
            .writeOff(.line(1, at: .south)),
            .locationClosed(.south)
        ),
        RefusalCase(
            "a policy for an unknown item",
            .policy(.unknown, safety: 1),
            .itemNotFound(.unknown)
        ),
        RefusalCase(
            "a policy at an unknown location",
            .policy(at: .unknown, safety: 1),
            .locationNotFound(.unknown)
        ),
        RefusalCase(
            "a policy at a closed location",
            after: southClosed,
            .policy(at: .south, safety: 1),
            .locationClosed(.south)
        ),
        RefusalCase(
            "a policy for an archived item",
            after: pearArchived,
            .policy(.pear, safety: 1),
            .itemArchived(.pear)
        ),
        RefusalCase(
            "a policy under an old version",
            after: [.receive(.line(1))],
            .policy(safety: 1, expected: 1),
            .versionMismatch(current: 2)
        ),
        RefusalCase(
            "counting an unknown item",
            .count(.counted(1, book: 0, .unknown)),
            .itemNotFound(.unknown)
        ),
        RefusalCase(
            "counting at an unknown location",
            .count(.counted(1, book: 0, at: .unknown)),
            .locationNotFound(.unknown)
        ),
        RefusalCase(
            "counting at a closed location",
            after: southClosed,
            .count(.counted(1, book: 0, at: .south)),
            .locationClosed(.south)
        ),
        RefusalCase(
            "counting an archived item",
            after: pearArchived,
            .count(.counted(1, book: 0, .pear)),
            .itemArchived(.pear)
        ),
        RefusalCase(
            "a count whose lines are all outdated",
            .count(.counted(1, book: 10, version: 0)),
            .countOutdated([
                LevelView(sku: .apple, location: .north, level: .stored(onHand: 10, version: 1))
            ])
        ),
    ]

    static let returns: [RefusalCase] = {
        let sold: [Command] = [.sell(as: .sale, .line(4))]
        let handedOver: [Command] = [.reserve(.first, .line(4)), .fulfill(.first, .line(3))]
        return [
            RefusalCase(
                "selling with a used sale id",
                after: sold,
                .sell(as: .sale, .line(1)),
                .saleExists(.sale)
            ),
            RefusalCase(
                "selling with an earlier sale's default id",
                after: [.sell(.line(1))],
                .sell(as: SaleID(unchecked: "request-6"), .line(1)),
                .saleExists(SaleID(unchecked: "request-6"))
            ),
            RefusalCase("returning to an unknown sale", .back(.back(1)), .saleNotFound(.sale)),
            RefusalCase(
                "returning to an unknown reservation",
                .back(of: .reservation(.first), .back(1)),
                .reservationNotFound(.first)
            ),
            RefusalCase(
                "returning more than was sold",
                after: sold,
                .back(.back(3), .back(2, to: .south)),
                .exceedsSoldQuantity([shortage(asked: 5, available: 4)])
            ),
            RefusalCase(
                "returning twice",
                after: sold + [.back(.back(3))],
                .back(.back(2)),
                .exceedsSoldQuantity([shortage(asked: 2, available: 1)])
            ),
            RefusalCase(
                "returning what was sold elsewhere",
                after: sold,
                .back(.back(1, soldAt: .south)),
                .exceedsSoldQuantity([shortage(at: .south, asked: 1, available: 0)])
            ),
            RefusalCase(
                "returning more than was handed over",
                after: handedOver,
                .back(of: .reservation(.first), .back(4)),
                .exceedsSoldQuantity([shortage(asked: 4, available: 3)])
            ),
            RefusalCase(
                "returning what was handed over twice",
                after: handedOver + [.back(of: .reservation(.first), .back(3))],
                .back(of: .reservation(.first), .back(1)),
                .exceedsSoldQuantity([shortage(asked: 1, available: 0)])
            ),
            RefusalCase(
                "returning to a closed location",
                after: sold + southClosed,
                .back(.back(1, to: .south)),
                .locationClosed(.south)
            ),
            RefusalCase(
                "returning at an unknown location",
                after: sold,
                .back(.back(1, to: .unknown)),
                .locationNotFound(.unknown)
            ),
            RefusalCase(
                "returning an archived item",
                after: [.sell(as: .sale, .line(10)), .item(.apple, state: .archived)],
                .back(.back(1)),
                .itemArchived(.apple)
            ),
        ]
    }()
}

extension StockLevel {
    static func stored(onHand: Quantity, version: UInt64) -> StockLevel {
        var level = StockLevel()
        level.onHand = onHand
        level.version = version
        return level
    }
}
