// Calls at a steady rate on one channel; see `run`.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"sync"
	"time"

	estoque "estoque/v1"

	"google.golang.org/grpc"
)

func main() {
	node, err := grpc.Dial(os.Args[1], grpc.WithInsecure())
	if err != nil {
		log.Fatal(err)
	}
	sku := os.Args[2]
	calls, _ := strconv.Atoi(os.Args[3])
	rate, _ := strconv.Atoi(os.Args[4])
	callers, _ := strconv.Atoi(os.Args[5])
	ask := func(call int) {
		var err error
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		end := "read"
		if call%5 == 0 {
			end = "sold"
			_, err = estoque.NewLedgerServiceClient(node).Sell(ctx, &estoque.SellRequest{
				RequestId: fmt.Sprintf("%s-%012d", sku, call), Actor: sku,
				Lines: []*estoque.StockLine{{Sku: sku, LocationId: "shop", Quantity: 1}}})
		} else {
			request := &estoque.GetStockLevelRequest{Sku: sku, LocationId: "shop"}
			_, err = estoque.NewStockServiceClient(node).GetStockLevel(ctx, request)
		}
		cancel()
		if err != nil {
			end = err.Error()
		}
		fmt.Println(end)
	}
	start := time.Now()
	var running sync.WaitGroup
	running.Add(callers)
	for first := 0; first < callers; first++ {
		go func(first int) {
			defer running.Done()
			for call := first; call < calls; call += callers {
				time.Sleep(time.Until(start.Add(time.Duration(call-first) * time.Second / time.Duration(rate))))
				ask(call)
			}
		}(first)
	}
	running.Wait()
	fmt.Printf("took %.0f s\n", time.Since(start).Seconds())
}
