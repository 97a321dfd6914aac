// Package embed has the part of etcd's embedding API that Kubernetes' storage tests use. Each "embedded etcd" is a new
// store, which the judge starts on request: see ../../../kubernetes-storage.test.ts.
package embed

import (
	"bufio"
	"crypto/tls"
	"fmt"
	"net"
	"net/url"
	"os"
	"strings"
	"time"
)

// Config has the fields that the tests set. Only the progress interval matters: the judge chooses ports and directories.
type Config struct {
	WatchProgressNotifyInterval time.Duration

	Name                string
	Dir                 string
	InitialCluster      string
	UnsafeNoFsync       bool
	ListenPeerUrls      []url.URL
	AdvertisePeerUrls   []url.URL
	ListenClientUrls    []url.URL
	AdvertiseClientUrls []url.URL
	ZapLoggerBuilder    any
	ClientTLSInfo       withoutTLS
}

type withoutTLS struct{}

func (withoutTLS) ClientConfig() (*tls.Config, error) { return nil, nil }

// NewConfig has etcd's default progress interval.
func NewConfig() *Config { return &Config{WatchProgressNotifyInterval: 10 * time.Minute} }

func (*Config) InitialClusterFromName(string) string { return "" }

func NewZapLoggerBuilder(any) any { return nil }

// Server is a store that lives as long as its connection to the judge, so a test binary that crashes leaves none behind.
type Server struct {
	judge     net.Conn
	endpoints []string
}

type Etcd struct{ Server *Server }

// StartEtcd sends the progress interval in milliseconds, and receives the endpoints of an empty store that is ready.
func StartEtcd(config *Config) (*Etcd, error) {
	judge, err := net.Dial("unix", os.Getenv("JUDGE_SOCKET"))
	if err != nil {
		return nil, err
	}
	fmt.Fprintln(judge, config.WatchProgressNotifyInterval.Milliseconds())
	line, err := bufio.NewReader(judge).ReadString('\n')
	if err != nil {
		judge.Close()
		return nil, fmt.Errorf("the judge started no store: %w", err)
	}
	return &Etcd{&Server{judge, strings.Fields(line)}}, nil
}

func (e *Etcd) Close() { e.Server.Stop() }

func (*Etcd) Err() <-chan error {
	none := make(chan error)
	close(none)
	return none
}

func (s *Server) Stop() { s.judge.Close() }

func (*Server) ReadyNotify() <-chan struct{} {
	ready := make(chan struct{})
	close(ready)
	return ready
}

func (s *Server) Cluster() *Server { return s }

func (s *Server) ClientURLs() []string { return s.endpoints }
