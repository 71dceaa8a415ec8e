// Calls at a steady rate on one channel; see `run`.
import estoque.v1.Commands.SellRequest;
import estoque.v1.LedgerServiceGrpc;
import estoque.v1.Reads.GetStockLevelRequest;
import estoque.v1.StockServiceGrpc;
import estoque.v1.Types.StockLine;
import io.grpc.ManagedChannelBuilder;
import io.grpc.StatusRuntimeException;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

class Steady {
    public static void main(String[] arguments) throws InterruptedException {
        var node = ManagedChannelBuilder.forTarget(arguments[0]).usePlaintext().build();
        var sku = arguments[1];
        long calls = Long.parseLong(arguments[2]), rate = Long.parseLong(arguments[3]), start = System.nanoTime();
        int callers = Integer.parseInt(arguments[4]);
        LongConsumer ask = call -> {
            try {
                if (call % 5 == 0) {
                    LedgerServiceGrpc.newBlockingStub(node).withDeadlineAfter(10, TimeUnit.SECONDS).sell(
                        SellRequest.newBuilder().setRequestId(UUID.randomUUID().toString()).setActor(sku)
                            .addLines(StockLine.newBuilder().setSku(sku).setLocationId("shop").setQuantity(1)).build());
                } else {
                    StockServiceGrpc.newBlockingStub(node).withDeadlineAfter(10, TimeUnit.SECONDS).getStockLevel(
                        GetStockLevelRequest.newBuilder().setSku(sku).setLocationId("shop").build());
                }
                System.out.println(call % 5 == 0 ? "sold" : "read");
            } catch (StatusRuntimeException error) {
                System.out.println(error.getMessage());
            }
        };
        var pool = Executors.newFixedThreadPool(callers);
        for (int caller = 0; caller < callers; caller++) {
            long first = caller;
            pool.submit(() -> {
                for (long call = first; call < calls; call += callers) {
                    TimeUnit.NANOSECONDS.sleep(start + (call - first) * 1_000_000_000 / rate - System.nanoTime());
                    ask.accept(call);
                }
                return null;
            });
        }
        pool.shutdown();
        pool.awaitTermination(1, TimeUnit.DAYS);
        System.out.println("took " + Math.round((System.nanoTime() - start) / 1e9) + " s");
        node.shutdownNow();
    }
}
