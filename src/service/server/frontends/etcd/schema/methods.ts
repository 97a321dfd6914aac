/**
 * The methods of etcd's v3 API. Each has its gRPC service, its kind, its request and response, and then its paths below
 * `/v3/` in the JSON gateway. A `stream` has one request and many responses; a `duplex` has many of both.
 */
export const methods = {
  Range: ["etcdserverpb.KV", "unary", "RangeRequest", "RangeResponse", "kv/range"],
  RangeStream: ["etcdserverpb.KV", "stream", "RangeRequest", "RangeStreamResponse"],
  Put: ["etcdserverpb.KV", "unary", "PutRequest", "PutResponse", "kv/put"],
  DeleteRange: ["etcdserverpb.KV", "unary", "DeleteRangeRequest", "DeleteRangeResponse", "kv/deleterange"],
  Txn: ["etcdserverpb.KV", "unary", "TxnRequest", "TxnResponse", "kv/txn"],
  Compact: ["etcdserverpb.KV", "unary", "CompactionRequest", "HeaderOnly", "kv/compaction"],
  Watch: ["etcdserverpb.Watch", "duplex", "WatchRequest", "WatchResponse", "watch"],
  LeaseGrant: ["etcdserverpb.Lease", "unary", "LeaseGrantRequest", "LeaseGrantResponse", "lease/grant"],
  LeaseRevoke: ["etcdserverpb.Lease", "unary", "LeaseRevokeRequest", "HeaderOnly", "lease/revoke", "kv/lease/revoke"],
  LeaseKeepAlive: [
    "etcdserverpb.Lease",
    "duplex",
    "LeaseKeepAliveRequest",
    "LeaseKeepAliveResponse",
    "lease/keepalive",
  ],
  LeaseTimeToLive: [
    "etcdserverpb.Lease",
    "unary",
    "LeaseTimeToLiveRequest",
    "LeaseTimeToLiveResponse",
    "lease/timetolive",
    "kv/lease/timetolive",
  ],
  LeaseLeases: ["etcdserverpb.Lease", "unary", "Empty", "LeaseLeasesResponse", "lease/leases", "kv/lease/leases"],
  MemberAdd: ["etcdserverpb.Cluster", "unary", "MemberAddRequest", "MemberAddResponse", "cluster/member/add"],
  MemberRemove: [
    "etcdserverpb.Cluster",
    "unary",
    "MemberRemoveRequest",
    "MemberRemoveResponse",
    "cluster/member/remove",
  ],
  MemberUpdate: [
    "etcdserverpb.Cluster",
    "unary",
    "MemberUpdateRequest",
    "MemberUpdateResponse",
    "cluster/member/update",
  ],
  MemberList: ["etcdserverpb.Cluster", "unary", "MemberListRequest", "MemberListResponse", "cluster/member/list"],
  MemberPromote: [
    "etcdserverpb.Cluster",
    "unary",
    "MemberPromoteRequest",
    "MemberPromoteResponse",
    "cluster/member/promote",
  ],
  Alarm: ["etcdserverpb.Maintenance", "unary", "AlarmRequest", "AlarmResponse", "maintenance/alarm"],
  Status: ["etcdserverpb.Maintenance", "unary", "Empty", "StatusResponse", "maintenance/status"],
  Defragment: ["etcdserverpb.Maintenance", "unary", "Empty", "HeaderOnly", "maintenance/defragment"],
  Hash: ["etcdserverpb.Maintenance", "unary", "Empty", "HashResponse", "maintenance/hash"],
  HashKV: ["etcdserverpb.Maintenance", "unary", "HashKVRequest", "HashKVResponse", "maintenance/hashkv"],
  Snapshot: ["etcdserverpb.Maintenance", "stream", "Empty", "SnapshotResponse", "maintenance/snapshot"],
  MoveLeader: [
    "etcdserverpb.Maintenance",
    "unary",
    "MoveLeaderRequest",
    "HeaderOnly",
    "maintenance/transfer-leadership",
  ],
  Downgrade: ["etcdserverpb.Maintenance", "unary", "DowngradeRequest", "DowngradeResponse", "maintenance/downgrade"],
  AuthEnable: ["etcdserverpb.Auth", "unary", "Empty", "HeaderOnly", "auth/enable"],
  AuthDisable: ["etcdserverpb.Auth", "unary", "Empty", "HeaderOnly", "auth/disable"],
  AuthStatus: ["etcdserverpb.Auth", "unary", "Empty", "AuthStatusResponse", "auth/status"],
  Authenticate: ["etcdserverpb.Auth", "unary", "AuthenticateRequest", "AuthenticateResponse", "auth/authenticate"],
  UserAdd: ["etcdserverpb.Auth", "unary", "AuthUserAddRequest", "HeaderOnly", "auth/user/add"],
  UserGet: ["etcdserverpb.Auth", "unary", "AuthUserGetRequest", "AuthUserGetResponse", "auth/user/get"],
  UserList: ["etcdserverpb.Auth", "unary", "Empty", "AuthUserListResponse", "auth/user/list"],
  UserDelete: ["etcdserverpb.Auth", "unary", "AuthUserDeleteRequest", "HeaderOnly", "auth/user/delete"],
  UserChangePassword: [
    "etcdserverpb.Auth",
    "unary",
    "AuthUserChangePasswordRequest",
    "HeaderOnly",
    "auth/user/changepw",
  ],
  UserGrantRole: ["etcdserverpb.Auth", "unary", "AuthUserGrantRoleRequest", "HeaderOnly", "auth/user/grant"],
  UserRevokeRole: ["etcdserverpb.Auth", "unary", "AuthUserRevokeRoleRequest", "HeaderOnly", "auth/user/revoke"],
  RoleAdd: ["etcdserverpb.Auth", "unary", "AuthRoleAddRequest", "HeaderOnly", "auth/role/add"],
  RoleGet: ["etcdserverpb.Auth", "unary", "AuthRoleGetRequest", "AuthRoleGetResponse", "auth/role/get"],
  RoleList: ["etcdserverpb.Auth", "unary", "Empty", "AuthRoleListResponse", "auth/role/list"],
  RoleDelete: ["etcdserverpb.Auth", "unary", "AuthRoleDeleteRequest", "HeaderOnly", "auth/role/delete"],
  RoleGrantPermission: [
    "etcdserverpb.Auth",
    "unary",
    "AuthRoleGrantPermissionRequest",
    "HeaderOnly",
    "auth/role/grant",
  ],
  RoleRevokePermission: [
    "etcdserverpb.Auth",
    "unary",
    "AuthRoleRevokePermissionRequest",
    "HeaderOnly",
    "auth/role/revoke",
  ],
  Lock: ["v3lockpb.Lock", "unary", "LockRequest", "LockResponse", "lock/lock"],
  Unlock: ["v3lockpb.Lock", "unary", "UnlockRequest", "HeaderOnly", "lock/unlock"],
  Campaign: ["v3electionpb.Election", "unary", "CampaignRequest", "CampaignResponse", "election/campaign"],
  Proclaim: ["v3electionpb.Election", "unary", "ProclaimRequest", "HeaderOnly", "election/proclaim"],
  Leader: ["v3electionpb.Election", "unary", "LeaderRequest", "LeaderResponse", "election/leader"],
  Observe: ["v3electionpb.Election", "stream", "LeaderRequest", "LeaderResponse", "election/observe"],
  Resign: ["v3electionpb.Election", "unary", "ResignRequest", "HeaderOnly", "election/resign"],
  HealthCheck: ["grpc.health.v1.Health", "unary", "HealthCheckRequest", "HealthCheckResponse"],
  HealthList: ["grpc.health.v1.Health", "unary", "Empty", "HealthListResponse"],
  HealthWatch: ["grpc.health.v1.Health", "stream", "HealthCheckRequest", "HealthCheckResponse"],
} as const;

export type MethodName = keyof typeof methods;

export const methodNames: readonly MethodName[] = Object.keys(methods) as MethodName[];

export const isHealthMethod = (name: MethodName): boolean => methods[name][0] === "grpc.health.v1.Health";

/** The name of a method in its gRPC service. Here the health methods have a prefix, since etcd has a `Watch` too. */
const grpcNameOf = (name: MethodName): string => (isHealthMethod(name) ? name.slice("Health".length) : name);

/** The path of a method in gRPC. */
export const grpcPathOf = (name: MethodName): string => `/${methods[name][0]}/${grpcNameOf(name)}`;
