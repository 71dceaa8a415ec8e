import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI

/// What is written at a node, by the path that it is sent to.
enum NodeWrite: Equatable {
    case shop(ShopWrite)
    case item
    case location

    /// What a target that is ``Route/isShopWrite`` asks for; a name in it that can't be one leads nowhere.
    init(_ target: RequestTarget) throws(HTTPProblem) {
        switch target.route {
        case .sales: self = .shop(.sale)
        case .receipts: self = .shop(.receipt)
        case .returns: self = .shop(.returnGoods)
        case .counts: self = .shop(.count)
        case .damage: self = .shop(.damage)
        case .writeOffs: self = .shop(.writeOff)
        case .adjustments: self = .shop(.adjustment)
        case .prices: self = .shop(.price)
        case .pickUp: self = .shop(.pickUp(try Self.name(target)))
        case .newTransfer: self = .shop(.transfer)
        case .shipment: self = .shop(.ship(try Self.name(target)))
        case .arrival: self = .shop(.arrive(try Self.name(target)))
        case .itemUpsert: self = .item
        case .locationUpsert: self = .location
        default: throw .notFound
        }
    }

    /// The command that a body makes.
    func command(_ value: BodyValue) throws(HTTPProblem) -> Command {
        switch self {
        case .shop(let write): try ShopBody(write, value).command(write)
        case .item: try Item.command(of: value)
        case .location: try Location.command(of: value)
        }
    }

    private static func name<Name: ClientIdentifier>(
        _ target: RequestTarget
    ) throws(HTTPProblem) -> Name {
        guard let text = target.segments.first.flatMap(PercentEncoding.decode),
            let name = Name(text)
        else { throw .notFound }
        return name
    }
}
