import Foundation
import Ledger
import LedgerQueries
import NIOCore
import NodeInterface
import Raft
import TestSupport

@testable import Node

extension Recipient {
    static let maria = Recipient(
        name: "Maria Quillon",
        contact: "+351 912 345 678",
        address: "Rua das Flores 7"
    )
    static let joao = Recipient(name: "Joao Xerxes", contact: "Joao@Example.com")
}

extension Command {
    /// Books one unit of tea that was paid at a marketplace, whose numbers may equal the shop's own.
    static func marketOrder(_ number: String, for recipient: Recipient) -> Command {
        let line = OrderLine(
            sku: SKU(unchecked: "tea"),
            location: LocationID(unchecked: "s1"),
            quantity: 1,
            price: Money(amount: 250, currency: "EUR")
        )
        return .bookPaidOrder(
            BookPaidOrder(
                source: Reference(unchecked: "market"),
                number: Reference(unchecked: number),
                lines: [line],
                payment: Reference(unchecked: "payment-\(number)"),
                recipient: recipient
            )
        )
    }

    static func confirm(_ id: String, for recipient: Recipient, order: String? = nil) -> Command {
        .confirm(
            Confirm(
                reservation: ReservationID(unchecked: id),
                order: order.map(Reference.init(unchecked:)),
                recipient: recipient
            )
        )
    }
}

extension NodeCluster {
    /// Orders one unit of tea, and returns the confirmed order.
    @discardableResult
    func order(
        _ id: String,
        for recipient: Recipient,
        number: String? = nil,
        at node: NodeID
    ) async throws -> Reservation? {
        try await commit(.reserve(id, 1, "tea"), at: node)
        let answer = try await commit(.confirm(id, for: recipient, order: number), at: node)
        guard case .reservation(let order) = answer.outcome else { return nil }
        return order
    }

    func find(_ number: String, at id: NodeID) async throws -> FoundSale? {
        let node = try node(id)
        let read: Stamped<FoundSale?> = try await eventually("an answer about \(number)") {
            let result = await node.findSale(number, .linearizable, .now() + .seconds(30))
            if case .failure(.read) = result { return nil }
            return try result.get()
        }
        return read.value
    }

    @discardableResult
    func erase(_ customer: CustomerKey, at id: NodeID) async throws -> Erasure {
        let node = try node(id)
        let actor = Actor(unchecked: "test")
        return try await node.eraseCustomer(customer, by: actor, using: node, .now() + .seconds(60))
            .get()
    }

    /// Returns the files in a node's data directory that contain a text.
    nonisolated func files(of id: NodeID, containing text: String) -> [String] {
        let names = (try? FileManager.default.subpathsOfDirectory(atPath: data(id))) ?? []
        // Closing any descriptor of a file drops this process's locks on it, so another process has to read it.
        return names.filter { name in
            let grep = Process()
            grep.executableURL = URL(filePath: "/bin/grep")
            grep.arguments = ["-qsF", text, "\(data(id))/\(name)"]
            guard (try? grep.run()) != nil else { return true }
            grep.waitUntilExit()
            return grep.terminationStatus == 0
        }
    }
}

extension ReplicaNode {
    /// Returns the recipients in the changes since the first position, as a subscriber gets them.
    func recipientsInChanges(of location: LocationID? = nil) async throws -> [Recipient] {
        let batch = try await withCheckedContinuation { continuation in
            changes(after: .sequence(0), of: location, limit: 5_000, timeout: .zero) {
                continuation.resume(returning: $0)
            }
        }.get()
        return batch.changes.compactMap(\.entry.row.reservation?.recipient)
    }
}
