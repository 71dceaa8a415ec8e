import Ledger
import SwiftProtobuf

/// Converts details to and from the protobuf messages that both `ProtoProblem` and `google.rpc.Status` use.
extension Problem.Detail {
    fileprivate var proto: ProtoProblem.OneOf_Detail {
        switch self {
        case .insufficientStock(let shortages): .insufficientStock(.init(shortages))
        case .exceedsOpenQuantity(let shortages): .exceedsOpenQuantity(.init(shortages))
        case .exceedsUnavailable(let shortages): .exceedsUnavailable(.init(shortages))
        case .exceedsSoldQuantity(let shortages): .exceedsSoldQuantity(.init(shortages))
        case .exceedsRequested(let shortages): .exceedsRequested(.init(shortages))
        case .exceedsInTransit(let shortages): .exceedsInTransit(.init(shortages))
        case .versionMismatch(let current): .versionMismatch(.with { $0.currentVersion = current })
        case .countOutdated(let views):
            .countOutdated(.with { $0.levels = views.map(ProtoStockLevel.init) })
        case .batchRefused(let index, let problem):
            .batchRefused(
                .with {
                    $0.index = UInt32(clamping: index)
                    $0.problem = ProtoProblem(problem)
                }
            )
        }
    }

    /// Returns nil for the detail that `Problem.currentPrices` holds.
    fileprivate init?(_ proto: ProtoProblem.OneOf_Detail) {
        switch proto {
        case .priceChanged: return nil
        case .insufficientStock(let list): self = .insufficientStock(list.values)
        case .exceedsOpenQuantity(let list): self = .exceedsOpenQuantity(list.values)
        case .exceedsUnavailable(let list): self = .exceedsUnavailable(list.values)
        case .exceedsSoldQuantity(let list): self = .exceedsSoldQuantity(list.values)
        case .exceedsRequested(let list): self = .exceedsRequested(list.values)
        case .exceedsInTransit(let list): self = .exceedsInTransit(list.values)
        case .versionMismatch(let version): self = .versionMismatch(current: version.currentVersion)
        case .countOutdated(let list): self = .countOutdated(list.levels.compactMap(LevelView.init))
        case .batchRefused(let refused):
            self = .batchRefused(index: Int(refused.index), Problem(refused.problem))
        }
    }
}

extension Problem {
    /// The `detail` or the `currentPrices`, of which a problem has at most one.
    var protoDetail: ProtoProblem.OneOf_Detail? {
        get {
            var message = ProtoProblem()
            message.detail =
                currentPrices.isEmpty ? detail?.proto : .priceChanged(.init(currentPrices))
            message.label(with: measures)
            return message.detail
        }
        set {
            measures = ProtoProblem.with { $0.detail = newValue }.statedMeasures
            detail = newValue.flatMap(Detail.init)
            if case .priceChanged(let changed)? = newValue { currentPrices = changed.values }
        }
    }
}

extension ProtoProblem.OneOf_Detail {
    /// The detail packed as an `Any`, for the `details` of a `google.rpc.Status`.
    var packed: Google_Protobuf_Any {
        switch self {
        case .insufficientStock(let message): .packing(message)
        case .exceedsOpenQuantity(let message): .packing(message)
        case .exceedsUnavailable(let message): .packing(message)
        case .exceedsSoldQuantity(let message): .packing(message)
        case .exceedsRequested(let message): .packing(message)
        case .exceedsInTransit(let message): .packing(message)
        case .versionMismatch(let message): .packing(message)
        case .countOutdated(let message): .packing(message)
        case .batchRefused(let message): .packing(message)
        case .priceChanged(let message): .packing(message)
        }
    }

    /// Returns nil if `any` holds none of Estoque's detail messages.
    init?(unpacking any: Google_Protobuf_Any) {
        func unpack<Detail: Message>(
            _ wrap: (Detail) -> ProtoProblem.OneOf_Detail
        ) -> ProtoProblem.OneOf_Detail? {
            any.unpacked(Detail.self).map(wrap)
        }
        let found =
            unpack(Self.insufficientStock) ?? unpack(Self.exceedsOpenQuantity)
            ?? unpack(Self.exceedsUnavailable) ?? unpack(Self.exceedsSoldQuantity)
            ?? unpack(Self.exceedsRequested) ?? unpack(Self.exceedsInTransit)
            ?? unpack(Self.versionMismatch) ?? unpack(Self.countOutdated)
            ?? unpack(Self.batchRefused)
        guard let found = found ?? unpack(Self.priceChanged) else { return nil }
        self = found
    }
}

/// A detail message that consists of a list of shortages.
protocol ShortageList: Message {
    var shortages: [ProtoShortage] { get set }
}

extension ShortageList {
    init(_ shortages: some Sequence<Shortage>) {
        self.init()
        self.shortages = shortages.map(ProtoShortage.init)
    }

    var values: [Shortage] { shortages.compactMap(Shortage.init) }
}

extension ProtoInsufficientStock: ShortageList {}
extension ProtoExceedsOpenQuantity: ShortageList {}
extension ProtoExceedsUnavailable: ShortageList {}
extension ProtoExceedsSoldQuantity: ShortageList {}
extension ProtoExceedsRequested: ShortageList {}
extension ProtoExceedsInTransit: ShortageList {}
