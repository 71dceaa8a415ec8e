import Foundation
import ShopCore
import TestSupport
import Testing

@testable import WooCommerce

@Suite struct OrderTests {
    /// Three teas for 9.99 with tax, and 4.00 for shipping.
    ///
    /// `changes` replace members, and are JSON.
    private func json(_ changes: [String: String] = [:]) -> Data {
        let members = [
            "id": "7", "status": #""processing""#, "currency": #""EUR""#, "total": #""13.990000""#,
            "date_created_gmt": time(0), "date_modified_gmt": time(0), "date_paid_gmt": time(0),
            "date_completed_gmt": "null", "shipping_total": #""4""#, "shipping_tax": #""""#,
            "line_items": "[\(line(quantity: "3", total: "8.325", tax: "1.665"))]",
            "shipping_lines": "[]", "refunds": "[]",
            "billing": #"{"first_name":"Ana","address_1":"Rua 1","city":"Porto","phone":"91"}"#,
            "shipping": #"{"first_name":"","address_1":""}"#,
        ]
        let all = members.merging(changes) { $1 }.map { "\"\($0)\":\($1)" }.sorted()
        return Data("{\(all.joined(separator: ","))}".utf8)
    }

    private func time(_ second: Int) -> String { "\"2027-01-08T10:00:0\(second)\"" }

    private func line(quantity: String, total: String, tax: String = "0") -> String {
        """
        {"id":1,"product_id":5,"variation_id":0,"sku":"TEA","quantity":\(quantity),"total":"\(total)",
         "total_tax":"\(tax)","meta_data":[{"key":"_refunded_item_id","value":"1"},{"key":"x","value":[]}]}
        """
    }

    private func order(_ changes: [String: String] = [:], refundAt: Int? = nil) throws -> ShopOrder
    {
        var changes = changes
        var details: [Refund] = []
        if let refundAt {
            changes["refunds"] = #"[{"id":9,"total":"-3.33"}]"#
            let lines = line(quantity: "-1", total: "-3.33")
            let refund = #"{"id":9,"date_created_gmt":\#(time(refundAt)),"line_items":[\#(lines)]}"#
            details = [try JSONDecoder().decode(Refund.self, from: Data(refund.utf8))]
        }
        return try JSONDecoder().decode(Order.self, from: json(changes))
            .shopOrder(statuses: ["sent": .shipped], details: details, services: [])
    }

    @Test func `an amount and its tax are rounded together`() throws {
        let order = try order()
        #expect(order.lines.map(\.total) == [999] && order.shipping == 400 && order.discount == 0)
        #expect(order.payment?.amount == 1_399)
    }

    @Test func `fees and gift cards make the parts add up to the total`() throws {
        #expect(try order(["total": "15.49"]).lines.map(\.total) == [999, 150])
        #expect(try order(["total": "10.99"]).discount == 300)
        let nearlyFree = try order(["total": "1"])
        #expect(nearlyFree.discount == 999 && nearlyFree.shipping == 100)
    }

    @Test func `only a refund before shipping takes units off the order`() throws {
        let shipped = ["status": #""completed""#, "date_completed_gmt": time(5)]
        let (before, after) = (try order(shipped, refundAt: 5), try order(shipped, refundAt: 6))
        #expect(before.lines.map(\.quantity.text) == ["2"] && before.lines.map(\.total) == [666])
        #expect(after.lines.map(\.quantity.text) == ["3"] && after.lines.map(\.total) == [999])
        #expect(before.refunds == [.init(id: "9", amount: 333)] && after.refunds == before.refunds)
        let unpaid = try order(["date_paid_gmt": "null"], refundAt: 1)
        #expect(unpaid.lines == before.lines && unpaid.refunds.isEmpty && unpaid.payment == nil)
    }

    @Test(arguments: ["refunded", "trash"])
    func `an order that has left stays shipped`(status: String) throws {
        #expect(try order(["status": "\"\(status)\""]).status == .cancelled)
        #expect(
            try order(["status": "\"\(status)\"", "date_completed_gmt": time(1)]).status == .shipped
        )
    }

    @Test func `a plugin's status is never guessed`() throws {
        #expect(try order(["status": #""sent""#]).status == .shipped)
        #expect(try order(["status": #""packing""#]).defect?.contains("[shop.statuses]") == true)
    }

    @Test func `goods go to the billing address if there is no other, and a pick-up has none`()
        throws
    {
        #expect(try order().customer == .init(name: "Ana", contact: "91", address: "Rua 1, Porto"))
        #expect(
            try order(["shipping_lines": #"[{"method_id":"local_pickup"}]"#]).customer?.address
                == ""
        )
    }

    @Test func `an unreadable order keeps its id, and names the member`() throws {
        let row = try JSONDecoder().decode(Checked<Order>.self, from: json(["total": #""1,5""#]))
        let error = #expect(throws: DecodingError.self) { try row.result.get() }
        #expect(row.id == 7 && error?.decodingCause == "total is missing or not valid")
    }

    @Test func `no amounts make a part negative, or the parts differ from the total`() throws {
        var random = SplitMix(seed: 1)
        func amount(from lowest: Int) -> String {
            "\(Double(Int.random(in: lowest...9_000, using: &random)) / 1_000)"
        }
        for _ in 0..<300 {
            let lines = (0..<2).map {
                line(quantity: "\($0)", total: amount(from: -2_000), tax: amount(from: 0))
            }
            let order = try order([
                "total": amount(from: 0), "shipping_total": amount(from: -500),
                "line_items": "[\(lines.joined(separator: ","))]",
            ])
            let goods = order.lines.reduce(0) { $0 + $1.total }
            #expect(goods + order.shipping - order.discount == order.payment?.amount)
            #expect(
                order.lines.allSatisfy { $0.total >= 0 } && (0...goods).contains(order.discount)
            )
        }
    }
}
