import HTTPSupport
package import Ledger
import NIOCore

extension ByteBuffer {
    /// Opens the JSON object of an item or a location, and writes every member except the version.
    package mutating func writeFields<Thing: Entity>(of entity: Thing) {
        writeText("{", Thing.identityNames.http)
        writeText(":", entity.identity.text)
        for field in Thing.fields where field.isPresent(in: entity) { write(field, of: entity) }
    }

    /// Appends a comma and one field of the entity to an open JSON object.
    package mutating func write<Thing>(_ field: Field<Thing>, of entity: Thing) {
        writeLiteral(",\"", field.jsonName)
        writeLiteral("\":")
        switch field.shape {
        case .text(let path): writeJSONString(entity[path])
        case .codes(let path): writeList("", entity[path]) { $0.writeJSONString($1) }
        case .attributes(let path):
            writeLiteral("{")
            for (index, attribute) in entity[path].enumerated() {
                writeText(index > 0 ? "," : "", attribute.name)
                writeText(":", attribute.value)
            }
            writeLiteral("}")
        case .options(let path):
            writeList("", entity[path]) { buffer, option in
                buffer.writeText("{\"name\":", option.name)
                buffer.writeText(",\"value\":", option.value)
                buffer.writeLiteral("}")
            }
        case .price(let path):
            let price = entity[path]
            writePrice(price.currency.isEmpty ? nil : price)
        case .ownPrice(let path): writePrice(entity[path])
        case .number(let path): writeDecimal(Int64(entity[path]))
        case .flag(let path): writeFlag("", entity[path])
        case .choice(let path, let choices): writeJSONString(choices[Int(entity[path]) - 1])
        }
    }
}
