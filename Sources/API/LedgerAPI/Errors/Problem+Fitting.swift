import Ledger

/// Truncates problems to fit into gRPC trailers, which clients limit to 8 KiB by default.
extension Problem {
    /// The maximum size of one list in a status.
    private static let listBytesMax = 2_048

    /// The problem with its long lists truncated.
    ///
    /// Its message still gives the first entry and the original count.
    var fitting: Problem {
        var problem = self
        problem.violations = Self.fitting(violations) { violation in
            violation.field.utf8.count + violation.description.utf8.count
        }
        problem.detail = detail?.fitting
        problem.currentPrices = Self.fitting(currentPrices) { line in
            line.sku.text.utf8.count + line.location.text.utf8.count + 20
        }
        return problem
    }

    /// Returns the leading entries that fit into `listBytesMax`, allowing 10 bytes of framing for each.
    fileprivate static func fitting<Entry>(
        _ entries: [Entry],
        bytes: (Entry) -> Int
    ) -> [Entry] {
        var rest = listBytesMax
        return Array(
            entries.prefix { entry in
                rest -= bytes(entry) + 10
                return rest >= 0
            }
        )
    }
}

extension Problem.Detail {
    fileprivate var fitting: Self {
        switch self {
        case .insufficientStock(let shortages): .insufficientStock(Self.cut(shortages))
        case .exceedsOpenQuantity(let shortages): .exceedsOpenQuantity(Self.cut(shortages))
        case .exceedsUnavailable(let shortages): .exceedsUnavailable(Self.cut(shortages))
        case .exceedsSoldQuantity(let shortages): .exceedsSoldQuantity(Self.cut(shortages))
        case .exceedsRequested(let shortages): .exceedsRequested(Self.cut(shortages))
        case .exceedsInTransit(let shortages): .exceedsInTransit(Self.cut(shortages))
        case .versionMismatch: self
        case .countOutdated(let views):
            // A level has ten numbers, and each takes at most ten bytes and a tag.
            .countOutdated(
                Problem.fitting(views) { view in
                    view.sku.text.utf8.count + view.location.text.utf8.count + 110
                }
            )
        case .batchRefused(let index, let problem):
            .batchRefused(index: index, problem.fitting)
        }
    }

    private static func cut(_ shortages: [Shortage]) -> [Shortage] {
        // The requested, available and unreachable quantities take at most ten bytes each.
        Problem.fitting(shortages) { shortage in
            shortage.sku.text.utf8.count + (shortage.location?.text.utf8.count ?? 0) + 30
        }
    }
}
