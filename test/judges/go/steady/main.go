// Keeps etcd's client busy until its standard input ends, and exits with 1 if anything was disturbed. The store is named
// by the variables that etcdctl reads.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const writers = 16

var background = context.Background()

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// write counts in the version of its key, so a write that is lost or applied twice fails the next comparison.
func write(client *clientv3.Client, key string, isOver *atomic.Bool, writes *atomic.Int64) {
	for version := int64(0); !isOver.Load(); version += 2 {
		ctx, cancel := context.WithTimeout(background, 10*time.Second)
		isCurrent := clientv3.Compare(clientv3.Version(key), "=", version)
		if !must(client.Txn(ctx).If(isCurrent).Then(clientv3.OpPut(key, "")).Commit()).Succeeded {
			log.Fatalf("%s is not at version %d", key, version)
		}
		must(client.Put(ctx, key, ""))
		if read := must(client.Get(ctx, key)).Kvs[0].Version; read != version+2 {
			log.Fatalf("%s is read at version %d instead of %d", key, read, version+2)
		}
		cancel()
		writes.Add(2)
		time.Sleep(10 * time.Millisecond)
	}
}

func follow(changes clientv3.WatchChan, events *atomic.Int64) {
	versions := map[string]int64{}
	for response := range changes {
		must(0, response.Err())
		for _, event := range response.Events {
			key := string(event.Kv.Key)
			if versions[key]++; event.Kv.Version != versions[key] {
				log.Fatalf("the watch has version %d of %s instead of %d", event.Kv.Version, key, versions[key])
			}
			events.Add(1)
		}
	}
	log.Fatal("the watch has ended")
}

func keepAlive(client *clientv3.Client) {
	for range must(client.KeepAlive(background, must(client.Grant(background, 5)).ID)) {
	}
	log.Fatal("the lease has ended")
}

func main() {
	files := transport.TLSInfo{
		TrustedCAFile: os.Getenv("ETCDCTL_CACERT"), CertFile: os.Getenv("ETCDCTL_CERT"), KeyFile: os.Getenv("ETCDCTL_KEY"),
	}
	endpoints := strings.Split(os.Getenv("ETCDCTL_ENDPOINTS"), ",")
	client := must(clientv3.New(clientv3.Config{Endpoints: endpoints, TLS: must(files.ClientConfig())}))
	var isOver atomic.Bool
	var writes, events atomic.Int64
	var writing sync.WaitGroup
	start := clientv3.WithRev(must(client.Get(background, "/steady/")).Header.Revision + 1)
	go follow(client.Watch(clientv3.WithRequireLeader(background), "/steady/", clientv3.WithPrefix(), start), &events)
	go keepAlive(client)
	for writer := range writers {
		writing.Go(func() { write(client, fmt.Sprint("/steady/", writer), &isOver, &writes) })
	}
	fmt.Println("started")
	must(io.ReadAll(os.Stdin))
	isOver.Store(true)
	writing.Wait()
	for waits := 0; events.Load() != writes.Load(); waits++ {
		if waits == 600 {
			log.Fatalf("the watch has %d of %d writes", events.Load(), writes.Load())
		}
		time.Sleep(100 * time.Millisecond)
	}
	fmt.Println(writes.Load(), "writes")
}
