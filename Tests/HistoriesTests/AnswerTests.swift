import Histories
import Ledger
import Testing

/// Tests the check that every retry of a request gets the same answer.
@Suite struct AnswerTests {
    @Test func `a history in which retries of a request get the same answer passes`() {
        var play = Play()
        let request = play.request(.receive(5))
        play.lose(request, 100...110)
        play.call(request, 120...130)
        play.call(request, 140...150)
        #expect(play.history.check() == [])
    }

    @Test func `a different answer to a retried request is detected`() {
        var play = Play()
        let request = play.request(.receive(5))
        play.call(request, 100...110)
        play.call(request, 120...130) { $0.outcome = .refused(.itemNotFound(Play.sku)) }
        #expect(play.history.check().map(\.kind).contains(.answerChanged))
    }

    @Test func `a request that is applied a second time is detected`() {
        var play = Play()
        let request = play.request(.receive(5))
        play.call(request, 100...110)
        play.call(request, 120...130) { $0.replayed = false }
        #expect(play.history.check().map(\.kind).contains(.answerChanged))
    }

    @Test
    func `refusing another command under a used request id doesn't count as a changed answer`() {
        var play = Play()
        let request = play.request(.receive(5))
        play.call(request, 100...110)
        let reused = Request(id: request.id, actor: request.actor, command: .receive(6))
        play.call(reused, 120...130)
        play.call(reused, 140...150)
        #expect(play.history.check() == [])
    }
}
