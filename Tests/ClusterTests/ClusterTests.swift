import Testing

/// Tests with real node processes, which are killed, paused and restarted.
///
/// The tests run one at a time, because they share two to four cores with everything else.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct ClusterTests {}
