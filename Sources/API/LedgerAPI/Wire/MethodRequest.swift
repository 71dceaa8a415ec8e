package import SwiftProtobuf

// The conformances to these protocols are generated from the messages' fields.

/// The request of a method that is not a command.
package protocol MethodRequest: Message {
    associatedtype Response: Message

    static var path: String { get }
}

/// A request that lets the caller choose the consistency level.
package protocol ConsistencyRequest: MethodRequest {
    var consistency: ProtoConsistency { get set }
}

/// A request for one page of a list.
package protocol PagedRequest: MethodRequest {
    var pageSize: UInt32 { get set }
    var pageToken: String { get set }
    var minPosition: UInt64 { get set }
}

/// A request for one page of a list of the PurchasingService.
package protocol PurchasingRequest: MethodRequest {
    var page: ProtoPurchasingPage { get set }
}

/// A request to change one member of the cluster.
package protocol MemberChangeRequest: MethodRequest {
    var nodeID: String { get set }
    var expectedConfiguration: UInt64 { get set }
    var hasExpectedConfiguration: Bool { get }
}

/// A response that states its position and its staleness bound.
package protocol StampedResponse: Message {
    var stamp: ProtoReadStamp { get set }
}

/// A response with one page of a list.
package protocol PagedResponse: StampedResponse {
    var nextPageToken: String { get set }
}
