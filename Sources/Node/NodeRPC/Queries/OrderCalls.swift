import GRPCWire
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import SwiftProtobuf

/// The methods of the OrderService that are not plain commands.
extension LedgerServices {
    func registerOrders(of queries: any LedgerQueryService, in router: inout GRPCRouter) {
        router.method { (request: ProtoFindSaleRequest, call) throws(InvalidRequest) in
            try findSale(request, queries, for: call)
        }
        router.method { (request: ProtoSearchOrdersRequest, call) throws(InvalidRequest) in
            let page = (request.pageSize, request.pageToken)
            let fill: @Sendable ([OrderList.Row], inout ProtoSearchOrdersResponse) -> Void = {
                $1.orders = $0.map { .withRecipient($0.order) }
            }
            if let selection = try OrderList.Selection(request) {
                list(OrderList(selection), page, for: call, fill)
            } else {
                list(OrderSearch(request.text), page, for: call, fill)
            }
        }
        router.method { (request: ProtoGetOrderPolicyRequest, call) throws(InvalidRequest) in
            try find(.orderPolicy, request, for: call) { read, response in
                response.unpaidMinutes = read.value?.unpaidMinutes ?? 0
                response.recipientDays = read.value?.recipientDays ?? 0
            }
        }
        router.method { (request: ProtoExportCustomerRequest, call) throws(InvalidRequest) in
            let audit = auditor(of: call)
            queries.orders(
                of: try CustomerKey(request.customer),
                deadline: deadline(of: call),
                completion: reply(to: call) { (read, response: inout ProtoExportCustomerResponse) in
                    audit("customer exported", ["orders": "\(read.value.count)"])
                    response.orders = read.value.map(ProtoReservation.withRecipient)
                }
            )
        }
        router.method { (request: ProtoEraseCustomerRequest, call) throws(InvalidRequest) in
            try eraseCustomer(request, queries, for: call)
        }
    }

    private func findSale(
        _ request: ProtoFindSaleRequest,
        _ queries: any LedgerQueryService,
        for call: GRPCServerCall
    ) throws(InvalidRequest) {
        let number: Reference = try identifier(OrderNumber.trimmed(request.number), "number")
        let viewer = viewer(of: call)
        let finish: QueryCompletion<FoundSale?> = reply(to: call) {
            (read, response: inout ProtoFindSaleResponse) throws(Problem) in
            switch read.value?.shown(to: viewer) {
            case .sale(let sale)?: response.sale = ProtoSale(sale)
            case .order(let order)?: response.order = .withRecipient(order)
            case nil: throw .unknownNumber(number.text)
            }
        }
        let (consistency, deadline) = (try Consistency(request.consistency), deadline(of: call))
        if request.ordersOnly {
            queries.findOrder(number.text, consistency: consistency, deadline: deadline) { result in
                finish(
                    result.map { Stamped(value: $0.value.map(FoundSale.order), stamp: $0.stamp) }
                )
            }
        } else {
            queries.findSale(
                number.text,
                consistency: consistency,
                deadline: deadline,
                completion: finish
            )
        }
    }

    private func eraseCustomer(
        _ request: ProtoEraseCustomerRequest,
        _ queries: any LedgerQueryService,
        for call: GRPCServerCall
    ) throws(InvalidRequest) {
        let command = Command.eraseRecipients(.init(orders: []))
        if let problem = denial(to: call, of: command) { return call.fail(GRPCStatus(problem)) }
        let customer = try CustomerKey(request.customer)
        let claimed: Ledger.Actor = try identifier(request.actor, "actor")
        let erasure = Request(
            id: .random(),
            actor: claimed,
            command: command
        )
        let actor = viewer(of: call).map { erasure.asked(by: $0).actor } ?? claimed
        let (audit, deadline, handle) = (auditor(of: call), deadline(of: call), call.handle)
        Task {
            switch await node.eraseCustomer(customer, by: actor, using: queries, deadline) {
            case .success(let erasure):
                var response = ProtoEraseCustomerResponse()
                response.orders = erasure.orders.map(\.text)
                response.position = erasure.position.rawValue
                audit(
                    "customer erased",
                    ["orders": "\(erasure.orders.count)", "position": "\(response.position)"]
                )
                handle.run { [bytes = response.wireBytes] in $0.respond(bytes) }
            case .failure(.query(let failure)):
                handle.fail(GRPCStatus(problem(failure)))
            case .failure(.write(let submitted)):
                handle.run { [failure = result(submitted)] in $0.end(with: failure, \.messageBytes)
                }
            }
        }
    }
}

extension CustomerKey {
    fileprivate init(_ proto: ProtoCustomer) throws(InvalidRequest) {
        switch proto.key {
        case .order(let number)?: self = .order(number)
        case .contact(let contact)?: self = .contact(contact)
        case nil: throw InvalidRequest(field: "customer", "must have an order or a contact")
        }
    }
}

extension OrderList.Selection {
    /// Converts a request's filter, or returns nil if it has none.
    fileprivate init?(_ request: ProtoSearchOrdersRequest) throws(InvalidRequest) {
        guard request.filter == .unspecified || request.text.isEmpty else {
            throw InvalidRequest(field: "filter", "must not be combined with text")
        }
        switch request.filter {
        case .unspecified: return nil
        case .open: self = .open
        case .atRisk: self = .only(.atRisk)
        case .waiting: self = .only(.waiting)
        case .toSend: self = .only(.toSend)
        case .due: self = .only(.due)
        case .owed: self = .only(.owed)
        case .UNRECOGNIZED:
            throw InvalidRequest(field: "filter", "is not a value that this node knows")
        }
    }
}
