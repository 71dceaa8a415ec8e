// Holds two units of an item, asks again without holding more, and follows what changes.
//
//	go run stock.go HOST:PORT[,HOST:PORT…] SKU LOCATION
package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	estoque "estoque/v1"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/status"
)

// The first is asked until it fails: taking them in turn would wait for a lost one again and again.
var nodes []*grpc.ClientConn

// A node waits 2 s for a leader.
const commandPatience = 3 * time.Second

// ask turns to one node after the other until there is an answer. After these codes it was perhaps done, perhaps
// not: the same request id makes it safe to ask again.
func ask[Answer any](patience time.Duration, call func(context.Context, *grpc.ClientConn) (Answer, error)) Answer {
	for {
		ctx, cancel := context.WithTimeout(context.Background(), patience)
		answer, err := call(ctx, nodes[0])
		cancel()
		switch status.Code(err) {
		case codes.OK:
			return answer
		case codes.Unavailable, codes.DeadlineExceeded, codes.ResourceExhausted:
			nodes = append(nodes[1:], nodes[0])
			time.Sleep(100 * time.Millisecond)
		default:
			log.Fatal(err)
		}
	}
}

// follow prints what changed behind one position, up to another. Positions are the same on every node.
func follow(position, until uint64) uint64 {
	return ask(time.Hour, func(ctx context.Context, node *grpc.ClientConn) (uint64, error) {
		request := &estoque.WatchChangesRequest{AfterPosition: position}
		changes, err := estoque.NewBookServiceClient(node).WatchChanges(ctx, request)
		for err == nil && position < until {
			var message *estoque.WatchChangesResponse
			if message, err = changes.Recv(); err == nil {
				for _, entry := range message.Entries {
					fmt.Println(entry.Position, entry.Kind, entry.RequestId)
				}
				position = message.Position
				// A node that is cut off has nothing to tell, and shows it only by its age.
				if stamp := message.Stamp; stamp != nil && (stamp.StalenessMs == nil || *stamp.StalenessMs > 5_000) {
					err = status.Error(codes.Unavailable, "cut off")
				}
			}
		}
		return position, err
	})
}

func main() {
	for _, address := range strings.Split(os.Args[1], ",") {
		// Pings notice a node whose machine is gone without a word.
		pings := grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 10 * time.Second, Timeout: 5 * time.Second})
		// All changes of an atomic batch come in one message.
		room := grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(1 << 30))
		node, err := grpc.Dial(address, grpc.WithInsecure(), pings, room)
		if err != nil {
			log.Fatal(err)
		}
		nodes = append(nodes, node)
	}
	random := make([]byte, 16)
	rand.Read(random)
	id := fmt.Sprintf("%x", random)
	reserve := func(ctx context.Context, node *grpc.ClientConn) (*estoque.Answer, error) {
		return estoque.NewLedgerServiceClient(node).Reserve(ctx, &estoque.ReserveRequest{
			RequestId: id, ReservationId: id, Actor: "example", TtlMs: 600_000,
			Owner: &estoque.Owner{Kind: estoque.Owner_KIND_CUSTOMER, Reference: "ada"},
			Lines: []*estoque.StockLine{{Sku: os.Args[2], LocationId: os.Args[3], Quantity: 2}}})
	}
	held := ask(commandPatience, reserve)
	fmt.Println("held:", held.Position)
	// As if that answer had been lost on its way.
	again := ask(commandPatience, reserve)
	fmt.Println("asked again:", again.Position, "replayed:", again.Replayed)
	seen := follow(held.Position-1, held.Position)

	released := ask(commandPatience, func(ctx context.Context, node *grpc.ClientConn) (*estoque.Answer, error) {
		return estoque.NewLedgerServiceClient(node).Release(ctx, &estoque.ReleaseRequest{
			RequestId: id + "-release", ReservationId: id, Actor: "example"})
	})
	// Nobody followed meanwhile, and nothing is missed.
	follow(seen, released.Position)
}
