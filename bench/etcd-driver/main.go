// Drives etcd's API through etcd's own client. The only argument is a task as JSON.
// It prints one line when its clients are connected, and then the result as a line of JSON.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const (
	callTimeout = 30 * time.Second
	// Ends a driver that the benchmark has left behind.
	watchTimeout = time.Hour
	// A put that was forwarded to a dead leader is never answered, so attempts are short.
	attemptTimeout = 200 * time.Millisecond
	attemptsMax    = 1000
	// Only one watch in this many measures the age of its events, so that measuring costs little. A prime spreads
	// those watches over the connections.
	timedEvery = 13
)

type certificateFiles struct {
	AuthorityFile   string
	CertificateFile string
	KeyFile         string
}

type task struct {
	Kind        string
	Endpoints   []string
	TLS         *certificateFiles
	Operation   string
	Clients     int
	Outstanding int
	Keys        int64
	ValueBytes  int
	Seconds     float64
	LeaderPid   int
	FirstCall   int64
	Revision    int64
	RangeKeys   int64
	PageKeys    int64
	KeysEnd     string
	Watches     int
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// Returns nil, which selects plain text, if there are no files.
func tlsConfig(files *certificateFiles) *tls.Config {
	if files == nil {
		return nil
	}
	certificate, err := tls.LoadX509KeyPair(files.CertificateFile, files.KeyFile)
	check(err)
	authority, err := os.ReadFile(files.AuthorityFile)
	check(err)
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(authority) {
		log.Fatalf("%s contains no certificate", files.AuthorityFile)
	}
	return &tls.Config{Certificates: []tls.Certificate{certificate}, RootCAs: roots}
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

func keyOf(number int64) string {
	return fmt.Sprintf("key/%012d", number)
}

func call(t *task, client *clientv3.Client, operation string, number int64, value string) error {
	ctx, cancel := context.WithTimeout(context.Background(), callTimeout)
	defer cancel()
	read := func(count int64, options ...clientv3.OpOption) error {
		response, err := client.Get(ctx, keyOf(number), options...)
		if err == nil && int64(len(response.Kvs)) != count {
			return fmt.Errorf("a read returned %d keys instead of %d", len(response.Kvs), count)
		}
		return err
	}
	switch operation {
	case "put":
		_, err := client.Put(ctx, keyOf(number), value)
		return err
	case "transaction":
		// The shape of an update by Kubernetes.
		key := keyOf(number)
		exists := clientv3.Compare(clientv3.ModRevision(key), ">", 0)
		response, err := client.Txn(ctx).If(exists).Then(clientv3.OpPut(key, value)).Else(clientv3.OpGet(key)).Commit()
		if err == nil && !response.Succeeded {
			return fmt.Errorf("%s does not exist", key)
		}
		return err
	case "linearizable get":
		return read(1)
	case "serializable get":
		return read(1, clientv3.WithSerializable())
	case "range":
		return read(t.RangeKeys, clientv3.WithRange(keyOf(number+t.RangeKeys)))
	case "page":
		return read(t.PageKeys, clientv3.WithRange(t.KeysEnd), clientv3.WithLimit(t.PageKeys), clientv3.WithRev(t.Revision))
	}
	return fmt.Errorf("there is no operation %q", operation)
}

// The CPU time of this process so far, in microseconds.
func cpuUs() float64 {
	var usage syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1000
}

// The same closed loop as in bench/service/load.ts.
func load(t task, clients []*clientv3.Client, value string) map[string]any {
	duration := time.Duration(t.Seconds * float64(time.Second))
	from := time.Now().Add(duration / 5)
	until := from.Add(duration)
	cpuBefore := cpuUs()
	tookMs := make([][]float64, t.Outstanding)
	var calls, failed atomic.Int64
	var callers sync.WaitGroup
	for caller := range t.Outstanding {
		callers.Go(func() {
			for start := time.Now(); start.Before(until); start = time.Now() {
				if err := call(&t, clients[caller%len(clients)], t.Operation, (t.FirstCall+calls.Add(1))*7919%t.Keys, value); err != nil {
					if failed.Add(1) == 1 {
						log.Print(err)
					}
				} else if end := time.Now(); !end.Before(from) && end.Before(until) {
					tookMs[caller] = append(tookMs[caller], end.Sub(start).Seconds()*1000)
				}
			}
		})
	}
	callers.Wait()
	usedUs := cpuUs() - cpuBefore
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
		"clientCpuUs": usedUs / float64(calls.Load()),
	}
}

// Puts each key once, and returns their number. It calls onPut before each put.
func fill(t task, client *clientv3.Client, value string, onPut func(number int64)) int64 {
	var taken atomic.Int64
	var callers sync.WaitGroup
	for range t.Outstanding {
		callers.Go(func() {
			for count := taken.Add(1); count <= t.Keys; count = taken.Add(1) {
				onPut(count - 1)
				check(call(&t, client, "put", count-1, value))
			}
		})
	}
	callers.Wait()
	return t.Keys
}

// Starts watches on keys that no workload writes, and returns the last one.
func startWatches(t task, client *clientv3.Client) (last clientv3.WatchChan) {
	for number := range t.Watches {
		last = client.Watch(context.Background(), fmt.Sprintf("watched/%d", number), clientv3.WithCreatedNotify())
		created := <-last
		check(created.Err())
	}
	return last
}

// Waits for the next events of a watch.
func awaitEvents(watch clientv3.WatchChan) []*clientv3.Event {
	select {
	case response := <-watch:
		if len(response.Events) > 0 {
			return response.Events
		}
	case <-time.After(watchTimeout):
	}
	log.Fatal("a watch ended without its event")
	return nil
}

// Watches on all keys. The group is done when each watch has received an event for every key.
type watchers struct {
	group sync.WaitGroup
	// For each key, the time at which its put began.
	begunUs []atomic.Int64
	// The sum of the measured ages, and their number.
	agesUs, aged atomic.Int64
}

func (w *watchers) measureAges(events []*clientv3.Event) {
	nowUs := time.Now().UnixMicro()
	for _, event := range events {
		number, err := strconv.Atoi(strings.TrimPrefix(string(event.Kv.Key), "key/"))
		check(err)
		w.agesUs.Add(nowUs - w.begunUs[number].Load())
	}
	w.aged.Add(int64(len(events)))
}

func watchAllKeys(t task, clients []*clientv3.Client) *watchers {
	w := &watchers{begunUs: make([]atomic.Int64, t.Keys)}
	for number := range t.Watches {
		watch := clients[number%len(clients)].Watch(context.Background(), "key/", clientv3.WithPrefix(), clientv3.WithCreatedNotify())
		created := <-watch
		check(created.Err())
		w.group.Go(func() {
			for count := 0; int64(count) < t.Keys; {
				events := awaitEvents(watch)
				count += len(events)
				if number%timedEvery == 0 {
					w.measureAges(events)
				}
			}
		})
	}
	return w
}

// Puts all keys, and waits until the watchers have received all of them. Returns the events per second, and the mean
// time from the start of a put until a watch has its event.
func fanOut(t task, client *clientv3.Client, w *watchers, value string) map[string]float64 {
	start := time.Now()
	fill(t, client, value, func(number int64) { w.begunUs[number].Store(time.Now().UnixMicro()) })
	w.group.Wait()
	return map[string]float64{
		"perSecond": float64(t.Keys) * float64(t.Watches) / time.Since(start).Seconds(),
		"ageMs":     float64(w.agesUs.Load()) / float64(w.aged.Load()) / 1000,
	}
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
		client, err := clientv3.New(clientv3.Config{Endpoints: t.Endpoints, TLS: tlsConfig(t.TLS), Logger: zap.NewNop()})
		check(err)
		putUntilDone(client)
		clients = append(clients, client)
	}
	var lastWatch clientv3.WatchChan
	var all *watchers
	switch t.Kind {
	case "watch":
		lastWatch = startWatches(t, clients[0])
	case "fan-out":
		all = watchAllKeys(t, clients)
	}
	fmt.Println("connected")
	value, out := strings.Repeat("x", t.ValueBytes), json.NewEncoder(os.Stdout)
	switch t.Kind {
	case "load":
		check(out.Encode(load(t, clients, value)))
	case "fill":
		check(out.Encode(fill(t, clients[0], value, func(int64) {})))
	case "watch":
		check(out.Encode(len(awaitEvents(lastWatch))))
	case "fan-out":
		check(out.Encode(fanOut(t, clients[0], all, value)))
	case "leader":
		check(out.Encode(leader(t, clients[0])))
	case "failover":
		check(out.Encode(failover(t, clients[0])))
	default:
		log.Fatalf("there is no task %q", t.Kind)
	}
}
