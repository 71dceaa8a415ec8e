/// What a command carries about local time, because the rules have no database of time zones.
///
/// The node that receives a request fills it in. It is no part of the command's stored digest, so a retry is
/// recognized at any node, and after a change of daylight saving time.
extension Command {
    /// Whether the command may create a location or place a purchase order.
    package var usesLocalTime: Bool {
        switch self {
        case .upsertLocation, .createPurchaseOrder, .updatePurchaseOrder, .bookInvoice: true
        case .batch(let batch): batch.commands.contains(where: \.usesLocalTime)
        default: false
        }
    }

    /// The command without anything about local time.
    package var withoutLocalTime: Command {
        withLocalTime(defaultZone: { _ in "" }, utcOffset: { _ in 0 })
    }

    /// Returns the command with its default time zones and its offsets from UTC replaced.
    ///
    /// `defaultZone` gets the zone that a location's creator sent. `utcOffset` returns seconds ahead of UTC.
    package func withLocalTime(
        defaultZone: (String) -> String,
        utcOffset: (DeliveryPlace) -> Int32
    ) -> Command {
        switch self {
        case .upsertLocation(var edit):
            edit.defaultTimeZone = defaultZone(edit.defaultTimeZone)
            return edit.command
        case .createPurchaseOrder(var order):
            order.utcOffset = utcOffset(.location(order.location))
            return order.command
        case .updatePurchaseOrder(var edit):
            edit.utcOffset = utcOffset(.ofOrder(edit.order))
            return edit.command
        case .bookInvoice(var invoice):
            invoice.utcOffset = utcOffset(.location(invoice.location))
            return invoice.command
        case .batch(let batch):
            let commands = batch.commands.map {
                $0.withLocalTime(defaultZone: defaultZone, utcOffset: utcOffset)
            }
            return .batch(Batch(commands: commands))
        default: return self
        }
    }
}

/// The location to which a purchase order is delivered, as a command names it.
package enum DeliveryPlace {
    case location(LocationID)
    case ofOrder(PurchaseOrderID)
}

/// A command that can place a purchase order, whose lead time counts from the day at its location.
protocol PlacesOrder {
    var utcOffset: Int32 { get set }
}

extension PlacesOrder {
    /// Returns the day at the order's location.
    func day(of time: LogTime) -> CalendarDate { CalendarDate(time, utcOffset: utcOffset) }
}
