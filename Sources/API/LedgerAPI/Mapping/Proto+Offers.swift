import Ledger
import SwiftProtobuf

extension ProtoSetOfferRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> SetOffer {
        let base: SetOffer.BasePrice =
            basePrice.hasPrice ? .price(Money(basePrice.price)) : .nothing
        return SetOffer(
            sku: reader.identifier(sku, "sku"),
            location: reader.identifier(locationID, "location_id"),
            price: hasPrice ? Money(price) : nil,
            attributes: [Attribute](map: attributes),
            fields: reader.mask(hasUpdateMask ? updateMask : nil),
            expectedVersion: hasExpectedVersion ? expectedVersion : nil,
            basePrice: hasBasePrice ? base : nil
        )
    }

    init(_ command: SetOffer) {
        self.init()
        sku = command.sku.text
        locationID = command.location.text
        if let price = command.price { self.price = ProtoMoney(price) }
        attributes = [String: String](attributes: command.attributes)
        if let version = command.expectedVersion { expectedVersion = version }
        if let mask = Google_Protobuf_FieldMask(command.fields) { updateMask = mask }
        if let base = command.basePrice {
            basePrice = ProtoBasePrice()
            if let price = base.money { basePrice.price = ProtoMoney(price) }
        }
    }
}
