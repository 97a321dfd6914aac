/** The path of Raft in the stack of a replica. It is part of the format of data directories. */
export const raftPath = "log";
