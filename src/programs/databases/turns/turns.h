// A library that is preloaded into a real server, and makes it deterministic. It knows no wire protocol.
//
// A *task* is a process or a thread of the server. Only one task runs at a time: it has the turn until it would wait.
// So the tasks share `world` without locks. Outside of a task, the replaced functions call those of libc.
#pragma once
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#define REPLACED __attribute__((visibility("default")))
#define REAL(name)                                                      \
  ({                                                                    \
    static __typeof__(name) *real;                                      \
    real ? real : (real = (__typeof__(name) *)dlsym(RTLD_NEXT, #name)); \
  })
#define NEVER INT64_MAX

// Made-up ids are above Linux's highest, so that one which slips through to the kernel names no process.
enum { TASKS_MAX = 1024, CONNECTIONS_MAX = 1024, FIRST_PID = 5000000 };

typedef struct {
  pid_t pid;  // made up; 0 if the entry is free
  pid_t parent_pid;
  pid_t real_pid;
  bool is_thread, has_exited, is_due, has_signal, is_syncing;
  uint64_t signals;     // a bit for each signal that the server has sent to it
  const void *awaited;  // a semaphore or a condition variable
  int64_t deadline_us, alarm_us;
  atomic_int has_turn;
} Task;

typedef struct {
  int64_t told_us;  // the simulator's time
  int64_t now_us, wall_offset_us, sync_us_max;
  uint64_t random;
  int forks, tasks_used;
  Task *owners[CONNECTIONS_MAX];  // who serves each connection; null until it is accepted
  Task tasks[TASKS_MAX];          // the first one is the server's first process
} World;

extern World *world;
extern _Thread_local Task *self __attribute__((tls_model("initial-exec")));
extern int turn_ended;  // an eventfd

#define EACH_TASK                                                                  \
  for (Task *task = world->tasks; task < world->tasks + world->tasks_used; task++) \
    if (task->pid != 0)

uint64_t draw(void);
void await_turn(void);
void end_turn(int64_t deadline_us);
pid_t fork_task(void);
int signal_process(pid_t pid, int number);
void remove_tree(int folder, const char *name);
void restore_tree(int from, int to, const char *from_name, const char *to_name);
// Ends the server, with the reason in its log.
_Noreturn void fail(const char *what);

static inline void require(bool condition, const char *what) {
  if (!condition) fail(what);
}
