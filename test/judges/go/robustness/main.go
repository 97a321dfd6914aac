// Runs etcd's robustness traffic on an empty store, and then etcd's validator. ../../robustness.test.ts injects the faults.
//
// The program prints "started", and sends traffic until it reads a line. It then prints "finished", reads the persisted
// requests as JSON, and prints its verdict as JSON.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"

	"go.etcd.io/etcd/tests/v3/robustness/client"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
	"go.uber.org/zap"
	"golang.org/x/time/rate"
)

var workloads = map[string]traffic.Traffic{
	"EtcdPutDeleteLease":     traffic.EtcdPutDeleteLease,
	"Kubernetes":             traffic.Kubernetes,
	"KubernetesCreateDelete": traffic.KubernetesCreateDelete,
}

type verdict struct {
	Assumptions   string `json:"assumptions"`
	Linearization string `json:"linearization"`
	Watch         string `json:"watch"`
	Serializable  string `json:"serializable"`
	Succeeded     int    `json:"succeeded"`
	Failed        int    `json:"failed"`
	Events        int    `json:"events"`
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// sendTraffic follows traffic.SimulateTraffic, which can only be called with a cluster of etcd processes.
func sendTraffic(log *zap.Logger, endpoints []string, workload traffic.Traffic, clients *client.ClientSet, finish <-chan struct{}) {
	ctx, profile := context.Background(), traffic.KeyValueMedium
	limiter := rate.NewLimiter(rate.Limit(profile.MaximalQPS), profile.BurstableQPS)
	keys, storage := traffic.NewKeyStore(10, "key"), traffic.NewKubernetesStorage()
	var loops sync.WaitGroup
	check(traffic.SimulateKeyValueTraffic(ctx, &loops, &profile, endpoints, clients, workload, traffic.RunTrafficLoopParam{
		QPSLimiter:                         limiter,
		IDs:                                clients.IdentityProvider(),
		LeaseIDStorage:                     identity.NewLeaseIDStorage(),
		NonUniqueRequestConcurrencyLimiter: traffic.NewConcurrencyLimiter(profile.MaxNonUniqueRequestConcurrency),
		KeyStore:                           keys,
		Storage:                            storage,
		Finish:                             finish,
	}))
	check(traffic.SimulateWatchTraffic(ctx, &loops, &traffic.WatchDefault, endpoints, clients, workload, traffic.RunWatchLoopParam{
		Config: traffic.WatchDefault, QPSLimiter: limiter, KeyStore: keys, Storage: storage, Finish: finish, Logger: log,
	}))
	check(traffic.SimulateCompactionTraffic(ctx, &loops, &traffic.CompactionDefault, endpoints, clients, workload, traffic.RunCompactLoopParam{
		Period: traffic.CompactionDefault.Period, Finish: finish,
	}))
	loops.Wait()

	// The validator needs a last write that succeeds.
	time.Sleep(time.Second)
	last, err := clients.NewClient(endpoints)
	check(err)
	_, err = last.Put(ctx, "tombstone", "true")
	check(err)
}

// record returns what all clients saw. Beside the traffic, each replica has one watch of all keys from start to end.
func record(log *zap.Logger, endpoints []string, workload traffic.Traffic, finish <-chan struct{}) []report.ClientReport {
	ids, start := identity.NewIDProvider(), time.Now()
	clients, watchers := client.NewSet(ids, start), client.NewSet(ids, start)
	check(traffic.CheckEmptyDatabaseAtStart(context.Background(), log, endpoints, clients))
	lastRevision, watched := make(chan int64, 1), make(chan error)
	go func() {
		watched <- client.CollectClusterWatchEvents(context.Background(), client.CollectClusterWatchEventsParam{
			Lg: log, Endpoints: endpoints, MaxRevisionChan: lastRevision, ClientSet: watchers,
		})
	}()
	fmt.Println("started")
	sendTraffic(log, endpoints, workload, clients, finish)
	lastRevision <- report.OperationsMaxRevision(clients.Reports())
	check(<-watched)
	return slices.Concat(clients.Reports(), watchers.Reports())
}

// dropEvent removes an event that is neither the first nor the last of its watch.
func dropEvent(reports []report.ClientReport) {
	for _, one := range reports {
		for _, watch := range one.Watch {
			var withEvents []*model.WatchResponse
			for at := range watch.Responses {
				if len(watch.Responses[at].Events) > 0 {
					withEvents = append(withEvents, &watch.Responses[at])
				}
			}
			if len(withEvents) >= 3 {
				withEvents[1].Events = withEvents[1].Events[1:]
				return
			}
		}
	}
	panic("no watch has received three events")
}

func main() {
	name := flag.String("workload", "", "the name of one of etcd's traffic generators")
	drops := flag.Bool("drop-event", false, "remove one recorded event, which the validator must notice")
	flag.Parse()
	workload := workloads[*name]
	log, err := zap.NewProduction(zap.IncreaseLevel(zap.ErrorLevel))
	check(err)

	input, finish := bufio.NewReader(os.Stdin), make(chan struct{})
	go func() {
		_, err := input.ReadString('\n')
		check(err)
		close(finish)
	}()
	reports := record(log, flag.Args(), workload, finish)
	fmt.Println("finished")

	var persisted []model.EtcdRequest
	check(json.NewDecoder(input).Decode(&persisted))
	if *drops {
		dropEvent(reports)
	}
	config := validate.Config{ExpectRevisionUnique: workload.ExpectUniqueRevision()}
	result := validate.ValidateAndReturnVisualize(log, config, reports, persisted, 5*time.Minute)
	if result.Linearization.Error() != nil {
		// The run cannot be repeated, so its history is the only evidence.
		path := fmt.Sprintf("%s/quorate-robustness-%d.html", os.TempDir(), os.Getpid())
		fmt.Println("history:", path, result.Linearization.Visualize(log, path))
	}
	calls := traffic.CalculateStats(reports, 0, 24*time.Hour)
	check(json.NewEncoder(os.Stdout).Encode(verdict{
		Assumptions:   result.Assumptions.String(),
		Linearization: result.Linearization.String(),
		Watch:         result.Watch.String(),
		Serializable:  result.Serializable.String(),
		Succeeded:     calls.Successes,
		Failed:        calls.Failures,
		Events:        traffic.CalculateWatchStats(reports, 0, 24*time.Hour).Events,
	}))
}
