/// The way in which a shop can be asked for the orders that have changed.
enum ChangeFilter: Equatable {
    /// By `modified_after`, which came with WooCommerce 5.8.
    case modification
    /// Only by the local time at which an order was placed. Older versions and Classic Commerce ignore `modified_after`.
    case creation(secondsFromGMT: Int)

    private struct Sample: Decodable {
        var local: Timestamp
        var gmt: Timestamp

        enum CodingKeys: String, CodingKey {
            case local = "date_created"
            case gmt = "date_created_gmt"
        }
    }

    /// Finds the shop's filter, or returns nil if that can't be done before the shop's first order.
    static func of(_ shop: RESTClient) async throws -> ChangeFilter? {
        do {
            // Only a shop that knows the parameter rejects its value.
            let query = [
                "modified_after": "probe", "per_page": "1",
                "_fields": "date_created,date_created_gmt",
            ]
            let samples: [Sample] = try await shop.get("orders", query).value
            return samples.first.map {
                .creation(secondsFromGMT: $0.local.seconds - $0.gmt.seconds)
            }
        } catch let error as APIError where error.code == "rest_invalid_param" {
            return .modification
        }
    }

    /// Returns the query for the orders that changed after `time`, or for the recently placed ones if the shop can't tell.
    func query(after time: Int, now: Int) -> [String: String] {
        let hour = 3_600
        switch self {
        case .modification:
            let margin = Timestamp(seconds: time).isSkippedSomewhere ? hour : 0
            return [
                "modified_after": Timestamp(seconds: time - margin).text, "dates_are_gmt": "true",
            ]
        case .creation(let secondsFromGMT):
            // A poll covers the hour in which an order can be paid, and one more for summer time. The nightly read, and the
            // first one after an outage, also find the refunds of older orders.
            let age = now - time > hour ? 90 * 24 * hour : 2 * hour
            return ["after": Timestamp(seconds: time + secondsFromGMT - age).text]
        }
    }
}
