import LedgerAPI
import NIOCore
import NodeInterface

extension LedgerServices {
    /// Commits the requests, or dry-runs those marked `validateOnly`, and calls `completion` once for each.
    func submit(
        _ incoming: [IncomingRequest],
        options: SubmitOptions,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Int, CommandResult) -> Void
    ) {
        // The common case has no dry runs, and needs no mapping of indices.
        guard incoming.contains(where: \.validateOnly) else {
            node.submit(incoming.map(\.request), options: options, deadline: deadline) {
                index,
                result in
                completion(index, self.result(result))
            }
            return
        }
        var places: [Int] = []
        for (index, one) in incoming.enumerated() {
            if one.validateOnly {
                node.validate(one.request, deadline: deadline) { result in
                    switch result {
                    case .success(let answer): completion(index, .answered(answer))
                    case .failure(let failure): completion(index, .failed(problem(failure)))
                    }
                }
            } else {
                places.append(index)
            }
        }
        node.submit(places.map { incoming[$0].request }, options: options, deadline: deadline) {
            [places] place, result in
            completion(places[place], self.result(result))
        }
    }
}
