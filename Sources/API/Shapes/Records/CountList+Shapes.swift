import Counting
import JSON
import Ledger
package import LedgerAPI

extension CountList.Entry: Shaped {
    package static let shape = Shape<Self>(measure: \.measure) {
        Property("sku", .text) { $0.sku.text }
        Property("name", .text) { $0.name }
            .about("The item's title, with the options of a variant.")
        Property("reason", .word(CountReason.allCases.map(\.rawValue))) { $0.reason.rawValue }
        Property("why", .text) { $0.reason.sentence }
            .about("The reason as an English sentence.")
        Property("lastCounted", .optional(.time)) { $0.lastCounted }
        Property("isCounted", .flag) { $0.isCounted }
            .about("Whether the item has been counted for this list.")
        Property("unit", .ifAny(.text)) { $0.measure.isMeasured ? $0.measure.unit : nil }
        Property("decimals", .ifAny(.integer)) {
            $0.measure.isMeasured ? $0.measure.decimals : Int?.none
        }
    }
}
