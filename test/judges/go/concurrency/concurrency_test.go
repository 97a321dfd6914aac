// Uses etcd's concurrency package as applications do. The store is named by the variables that etcdctl reads.
package concurrency

import (
	"context"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

var ctx = context.Background()

// connect returns a client of one replica, so that contenders meet through different replicas.
func connect(t *testing.T, replica int) *clientv3.Client {
	files := transport.TLSInfo{
		TrustedCAFile: os.Getenv("ETCDCTL_CACERT"), CertFile: os.Getenv("ETCDCTL_CERT"), KeyFile: os.Getenv("ETCDCTL_KEY"),
	}
	tls, err := files.ClientConfig()
	require.NoError(t, err)
	endpoints := strings.Split(os.Getenv("ETCDCTL_ENDPOINTS"), ",")
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{endpoints[replica%len(endpoints)]}, TLS: tls})
	require.NoError(t, err)
	t.Cleanup(func() { client.Close() })
	return client
}

func session(t *testing.T, replica int, options ...concurrency.SessionOption) *concurrency.Session {
	opened, err := concurrency.NewSession(connect(t, replica), options...)
	require.NoError(t, err)
	return opened
}

func number(text string) int {
	parsed, _ := strconv.Atoi(text)
	return parsed
}

func read(t *testing.T, client *clientv3.Client, key string) string {
	found, err := client.Get(ctx, key)
	if !assert.NoError(t, err) || len(found.Kvs) == 0 {
		return ""
	}
	return string(found.Kvs[0].Value)
}

func TestSyncFindsAllReplicas(t *testing.T) {
	client := connect(t, 0)
	require.NoError(t, client.Sync(ctx))
	require.ElementsMatch(t, strings.Split(os.Getenv("ETCDCTL_ENDPOINTS"), ","), client.Endpoints())
}

func TestMutexProtectsACounter(t *testing.T) {
	var contenders sync.WaitGroup
	for replica := range 6 {
		own := session(t, replica)
		contenders.Go(func() {
			for range 10 {
				mutex := concurrency.NewMutex(own, "/counter-lock")
				assert.NoError(t, mutex.Lock(ctx))
				_, err := own.Client().Put(ctx, "/counter", strconv.Itoa(number(read(t, own.Client(), "/counter"))+1))
				assert.NoError(t, err)
				assert.NoError(t, mutex.Unlock(ctx))
			}
		})
	}
	contenders.Wait()
	require.Equal(t, "60", read(t, connect(t, 0), "/counter"))
}

func TestMutexLastsUntilItsSessionExpires(t *testing.T) {
	holding := session(t, 0, concurrency.WithTTL(3))
	holder, waiter := concurrency.NewMutex(holding, "/lock"), concurrency.NewMutex(session(t, 1), "/lock")
	require.NoError(t, holder.Lock(ctx))
	time.Sleep(5 * time.Second)
	require.ErrorIs(t, waiter.TryLock(ctx), concurrency.ErrLocked)

	holding.Orphan()
	require.NoError(t, waiter.Lock(ctx))
	fenced, err := holding.Client().Txn(ctx).If(holder.IsOwner()).Then(clientv3.OpPut("/fenced", "late")).Commit()
	require.NoError(t, err)
	require.False(t, fenced.Succeeded)
}

func TestElectionPassesToTheNextCandidate(t *testing.T) {
	first, second := concurrency.NewElection(session(t, 0), "/election"), concurrency.NewElection(session(t, 1), "/election")
	observer := concurrency.NewElection(session(t, 2), "/election")
	_, err := observer.Leader(ctx)
	require.ErrorIs(t, err, concurrency.ErrElectionNoLeader)

	require.NoError(t, first.Campaign(ctx, "first"))
	leaders := observer.Observe(ctx)
	next := func() string { return string((<-leaders).Kvs[0].Value) }
	require.Equal(t, "first", next())
	elected := make(chan error, 1)
	go func() { elected <- second.Campaign(ctx, "second") }()
	require.NoError(t, first.Proclaim(ctx, "still first"))
	require.Equal(t, "still first", next())
	require.Empty(t, elected)

	require.NoError(t, first.Resign(ctx))
	require.NoError(t, <-elected)
	require.Equal(t, "second", next())
	require.ErrorIs(t, first.Proclaim(ctx, "late"), concurrency.ErrElectionNotLeader)
}

func TestSTMLosesNoTransfer(t *testing.T) {
	for _, level := range []concurrency.Isolation{concurrency.SerializableSnapshot, concurrency.Serializable, concurrency.RepeatableReads} {
		from, to := "/from"+strconv.Itoa(int(level)), "/to"+strconv.Itoa(int(level))
		var clients sync.WaitGroup
		for replica := range 3 {
			client := connect(t, replica)
			clients.Go(func() {
				for range 10 {
					_, err := concurrency.NewSTM(client, func(stm concurrency.STM) error {
						stm.Put(from, strconv.Itoa(number(stm.Get(from))-1))
						stm.Put(to, strconv.Itoa(number(stm.Get(to))+1))
						return nil
					}, concurrency.WithIsolation(level))
					assert.NoError(t, err)
				}
			})
		}
		clients.Wait()
		reader := connect(t, 0)
		require.Equal(t, []string{"-30", "30"}, []string{read(t, reader, from), read(t, reader, to)})
	}
}
