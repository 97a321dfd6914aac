// Drives etcd through its own client, for bench/service/etcd.ts. The only argument is a task as JSON.
// It prints one line when its clients are connected, and then the result as a line of JSON.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const (
	callTimeout = 30 * time.Second
	// A put that was forwarded to a dead leader is never answered, so attempts are short.
	attemptTimeout = 200 * time.Millisecond
	attemptsMax    = 1000
)

type task struct {
	Kind        string
	Endpoints   []string
	Operation   string
	Clients     int
	Outstanding int
	Keys        int64
	ValueBytes  int
	Seconds     float64
	LeaderPid   int
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func retry(attempt func(context.Context) error) {
	var err error
	for range attemptsMax {
		ctx, cancel := context.WithTimeout(context.Background(), attemptTimeout)
		err = attempt(ctx)
		cancel()
		if err == nil {
			return
		}
		time.Sleep(10 * time.Millisecond)
	}
	check(err)
}

func putUntilDone(client *clientv3.Client) {
	retry(func(ctx context.Context) error {
		_, err := client.Put(ctx, "warm", "up")
		return err
	})
}

func call(client *clientv3.Client, operation string, number int64, value string) (err error) {
	ctx, cancel := context.WithTimeout(context.Background(), callTimeout)
	defer cancel()
	key := fmt.Sprintf("key/%012d", number)
	switch operation {
	case "put":
		_, err = client.Put(ctx, key, value)
	case "linearizable get":
		_, err = client.Get(ctx, key)
	case "serializable get":
		_, err = client.Get(ctx, key, clientv3.WithSerializable())
	default:
		log.Fatalf("there is no operation %q", operation)
	}
	return err
}

// The same closed loop as in bench/service/load.ts.
func load(t task, clients []*clientv3.Client, value string) map[string]any {
	duration := time.Duration(t.Seconds * float64(time.Second))
	from := time.Now().Add(duration / 5)
	until := from.Add(duration)
	tookMs := make([][]float64, t.Outstanding)
	var calls, failed atomic.Int64
	var callers sync.WaitGroup
	for caller := range t.Outstanding {
		callers.Go(func() {
			for start := time.Now(); start.Before(until); start = time.Now() {
				if call(clients[caller%len(clients)], t.Operation, calls.Add(1)*7919%t.Keys, value) != nil {
					failed.Add(1)
				} else if end := time.Now(); !end.Before(from) && end.Before(until) {
					tookMs[caller] = append(tookMs[caller], end.Sub(start).Seconds()*1000)
				}
			}
		})
	}
	callers.Wait()
	all := slices.Concat(tookMs...)
	if len(all) == 0 {
		log.Fatal("no call was answered: raise --seconds")
	}
	slices.Sort(all)
	return map[string]any{
		"outstanding": t.Outstanding,
		"perSecond":   float64(len(all)) / t.Seconds,
		"p50Ms":       all[len(all)/2],
		"p99Ms":       all[len(all)*99/100],
		"calls":       calls.Load(),
		"failed":      failed.Load(),
	}
}

// Puts each key once, and returns their number.
func fill(t task, client *clientv3.Client, value string) int64 {
	var taken atomic.Int64
	var callers sync.WaitGroup
	for range t.Outstanding {
		callers.Go(func() {
			for count := taken.Add(1); count <= t.Keys; count = taken.Add(1) {
				check(call(client, "put", count-1, value))
			}
		})
	}
	callers.Wait()
	return t.Keys
}

// Returns the index of the leader among the endpoints.
func leader(t task, client *clientv3.Client) int {
	index := -1
	retry(func(ctx context.Context) error {
		index = (index + 1) % len(t.Endpoints)
		status, err := client.Status(ctx, t.Endpoints[index])
		if err == nil && status.Leader != status.Header.MemberId {
			return fmt.Errorf("%s is not the leader", t.Endpoints[index])
		}
		return err
	})
	return index
}

// Kills the leader, and returns the milliseconds until a put succeeds.
func failover(t task, client *clientv3.Client) float64 {
	process, err := os.FindProcess(t.LeaderPid)
	check(err)
	start := time.Now()
	check(process.Kill())
	putUntilDone(client)
	return time.Since(start).Seconds() * 1000
}

func main() {
	if len(os.Args) != 2 {
		log.Fatal("run this through: npm run bench -- service")
	}
	t := task{Clients: 1}
	check(json.Unmarshal([]byte(os.Args[1]), &t))
	var clients []*clientv3.Client
	for range t.Clients {
		client, err := clientv3.New(clientv3.Config{Endpoints: t.Endpoints, Logger: zap.NewNop()})
		check(err)
		putUntilDone(client)
		clients = append(clients, client)
	}
	fmt.Println("connected")
	value, out := strings.Repeat("x", t.ValueBytes), json.NewEncoder(os.Stdout)
	switch t.Kind {
	case "load":
		check(out.Encode(load(t, clients, value)))
	case "fill":
		check(out.Encode(fill(t, clients[0], value)))
	case "leader":
		check(out.Encode(leader(t, clients[0])))
	case "failover":
		check(out.Encode(failover(t, clients[0])))
	default:
		log.Fatalf("there is no task %q", t.Kind)
	}
}
