// Holds two units of an item, asks again without holding more, and follows what changes.
//
//     java Stock HOST:PORT[,HOST:PORT…] SKU LOCATION
import estoque.v1.BookServiceGrpc;
import estoque.v1.Books.WatchChangesRequest;
import estoque.v1.Commands.ReleaseRequest;
import estoque.v1.Commands.ReserveRequest;
import estoque.v1.LedgerServiceGrpc;
import estoque.v1.Types.Owner;
import estoque.v1.Types.StockLine;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayDeque;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

class Stock {
    /** The first is asked until it fails: taking them in turn would wait for a lost one again and again. */
    static final ArrayDeque<ManagedChannel> nodes = new ArrayDeque<>();
    static long seen;

    /** Turns to one node after the other until there is an answer. */
    static <Result> Result ask(Function<ManagedChannel, Result> call) throws InterruptedException {
        while (true) {
            var context = Context.current().withCancellation();
            var outer = context.attach();
            try {
                return call.apply(nodes.peek());
            } catch (StatusRuntimeException error) {
                switch (error.getStatus().getCode()) {
                    // Perhaps done, perhaps not. The same request id makes it safe to ask again.
                    case UNAVAILABLE, DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED -> nodes.add(nodes.remove());
                    default -> throw error;
                }
            } finally {
                // Ends a stream that was left.
                context.detachAndCancel(outer, null);
            }
            Thread.sleep(100);
        }
    }

    static LedgerServiceGrpc.LedgerServiceBlockingStub ledger(ManagedChannel node) {
        // A node waits 2 s for a leader.
        return LedgerServiceGrpc.newBlockingStub(node).withDeadlineAfter(3, TimeUnit.SECONDS);
    }

    /** Prints what changed behind the last position seen, up to another. Positions are the same on every node. */
    static void follow(long until) throws InterruptedException {
        ask(node -> {
            var request = WatchChangesRequest.newBuilder().setAfterPosition(seen).build();
            var changes = BookServiceGrpc.newBlockingStub(node).watchChanges(request);
            while (seen < until) {
                var message = changes.next();
                for (var entry : message.getEntriesList()) {
                    System.out.println(entry.getPosition() + " " + entry.getKind() + " " + entry.getRequestId());
                }
                seen = message.getPosition();
                // A node that is cut off has nothing to tell, and shows it only by its age.
                var stamp = message.getStamp();
                if (message.hasStamp() && (!stamp.hasStalenessMs() || stamp.getStalenessMs() > 5_000)) {
                    throw Status.UNAVAILABLE.asRuntimeException();
                }
            }
            return seen;
        });
    }

    public static void main(String[] arguments) throws InterruptedException {
        for (var address : arguments[0].split(",")) {
            // Pings notice a node whose machine is gone without a word.
            nodes.add(ManagedChannelBuilder.forTarget(address).usePlaintext()
                .keepAliveTime(10, TimeUnit.SECONDS).keepAliveTimeout(5, TimeUnit.SECONDS)
                // All changes of an atomic batch come in one message.
                .maxInboundMessageSize(1 << 30).build());
        }
        var id = UUID.randomUUID().toString();
        var hold = ReserveRequest.newBuilder()
            .setRequestId(id).setReservationId(id).setActor("example").setTtlMs(600_000)
            .setOwner(Owner.newBuilder().setKind(Owner.Kind.KIND_CUSTOMER).setReference("ada"))
            .addLines(StockLine.newBuilder().setSku(arguments[1]).setLocationId(arguments[2]).setQuantity(2))
            .build();
        var held = ask(node -> ledger(node).reserve(hold));
        System.out.println("held: " + held.getPosition());
        // As if that answer had been lost on its way.
        var again = ask(node -> ledger(node).reserve(hold));
        System.out.println("asked again: " + again.getPosition() + " replayed: " + again.getReplayed());
        seen = held.getPosition() - 1;
        follow(held.getPosition());

        var release = ReleaseRequest.newBuilder()
            .setRequestId(id + "-release").setReservationId(id).setActor("example").build();
        var released = ask(node -> ledger(node).release(release));
        // Nobody followed meanwhile, and nothing is missed.
        follow(released.getPosition());
        nodes.forEach(ManagedChannel::shutdownNow);
    }
}
