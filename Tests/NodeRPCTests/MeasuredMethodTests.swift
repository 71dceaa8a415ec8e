import Ledger
import LedgerAPI
import SwiftProtobuf
import Testing

/// Checks the descriptors of all methods, so that a new method or field can't show 1.250 kg as 1,250 pieces.
@Suite struct MeasuredMethodTests {
    private typealias Field = Google_Protobuf_FieldDescriptorProto

    private static let cheese = SKU(unchecked: "cheese")
    private static let measures = Measures([cheese: Measure(unit: "kg", decimals: 3)])

    /// The name of each method's response, by the method's path.
    private var responses: [String: String] = [:]
    private var fields: [String: [Field]] = [:]

    init() throws {
        let set = try Google_Protobuf_FileDescriptorSet(
            serializedBytes: Descriptors.fileDescriptorSet
        )
        for file in set.file where file.package == "estoque.v1" {
            for message in file.messageType {
                fields[".estoque.v1.\(message.name)"] = message.field
            }
            for service in file.service {
                for method in service.method {
                    responses["/estoque.v1.\(service.name)/\(method.name)"] = method.outputType
                }
            }
        }
    }

    /// Returns an encoded message for each place in a type that can hold a line, with one line about cheese there.
    private func samples(of type: String, inside: [String] = []) -> [(path: String, bytes: [UInt8])]
    {
        // A shortage and an item state their own measures, and an order's lines state those of its wait and its booking.
        let exempt = [
            ".estoque.v1.Shortage", ".estoque.v1.Item", ".estoque.v1.OrderWait",
            ".estoque.v1.OrderBooking",
        ]
        guard !inside.contains(type), !exempt.contains(type) else { return [] }
        let fields = fields[type] ?? []
        if let sku = fields.first(where: { $0.name == "sku" }) {
            let hasQuantity = fields.contains { $0.type == .int64 || $0.name == "change" }
            return hasQuantity ? [("", Self.encode(sku, Array("cheese".utf8)))] : []
        }
        return fields.flatMap { field in
            samples(of: field.typeName, inside: inside + [type]).map {
                (".\(field.name)\($0.path)", Self.encode(field, $0.bytes))
            }
        }
    }

    private static func encode(_ field: Field, _ bytes: [UInt8]) -> [UInt8] {
        func varint(_ number: Int) -> [UInt8] {
            number < 128 ? [UInt8(number)] : [UInt8(number % 128 + 128)] + varint(number / 128)
        }
        return varint(Int(field.number) << 3 | 2) + varint(bytes.count) + bytes
    }

    @Test func `each line that a method can return is labelled`() throws {
        // These services write each line's measure themselves.
        let others = ["PurchasingService", "CostService", "ReorderService", "CountService"]
        let types = responses.filter { path, _ in !others.contains { path.contains($0) } }.values
        // The node encodes these itself, from answers and journal entries.
        let envelopes = ["SessionResponse", "BatchResponse", "WatchChangesResponse"]
        var count = 0
        for type in Set(types) where !envelopes.contains(where: type.hasSuffix) {
            let name = "Proto" + type.dropFirst(".estoque.v1.".count)
            let found = _typeByName("9LedgerAPI\(name.count)\(name)V") as? any Message.Type
            for sample in samples(of: type) {
                let decoded = try #require(found).init(serializedBytes: sample.bytes)
                var message = try #require(decoded as? any MeasuredMessage, "\(type)")
                message.label(with: Self.measures)
                #expect(message.statedMeasures == Self.measures, "\(type)\(sample.path)")
                count += 1
            }
        }
        #expect(count >= 20)
    }
}
