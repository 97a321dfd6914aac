// The processes and threads of a server, and what they could share with the rest of the machine.
#include "turns.h"

#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

// The connection that this process has accepted last. If it forks and then closes that connection, the child serves it.
static struct {
  int32_t number;
  int fd;
  Task *heir;
} accepted = {.fd = -1};

static Task *new_task(pid_t pid) {
  Task *task = world->tasks;
  while (task < world->tasks + world->tasks_used && task->pid != 0) task++;
  require(task < world->tasks + TASKS_MAX, "too many processes and threads");
  if (task == world->tasks + world->tasks_used) world->tasks_used++;
  *task = (Task){.pid = pid, .is_due = true, .deadline_us = NEVER, .alarm_us = NEVER};
  return task;
}

static sigset_t block_signals(void) {
  sigset_t all, before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  return before;
}

pid_t fork_task(void) {
  Task *child = new_task(FIRST_PID + ++world->forks);
  child->parent_pid = self ? self->pid : 0;
  sigset_t before = block_signals();
  pid_t real_parent = REAL(getpid)(), real_pid = REAL(fork)();
  require(real_pid >= 0, "fork");
  if (real_pid == 0) {
    self = child;
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != real_parent) _exit(1);
    await_turn();
  } else {
    child->real_pid = real_pid;
  }
  accepted.heir = real_pid == 0 ? NULL : child;
  pthread_sigmask(SIG_SETMASK, &before, NULL);
  return real_pid == 0 ? 0 : child->pid;
}
REPLACED pid_t fork(void) { return self ? fork_task() : REAL(fork)(); }
REPLACED pid_t getpid(void) { return self ? self->pid : REAL(getpid)(); }

typedef struct {
  Task *task;
  sigset_t blocked;
  void *(*work)(void *);
  void *argument;
} Thread;

static void *run_thread(void *given) {
  Thread thread = *(Thread *)given;
  self = thread.task;
  await_turn();
  free(given);
  pthread_sigmask(SIG_SETMASK, &thread.blocked, NULL);
  void *result = thread.work(thread.argument);
  block_signals();
  self->pid = 0;
  self = NULL;
  eventfd_write(turn_ended, 1);
  return result;
}

REPLACED int pthread_create(pthread_t *id, const pthread_attr_t *attributes, void *(*work)(void *), void *argument) {
  Thread *thread = malloc(sizeof *thread);
  require(self && thread, "a thread that takes no turns starts");
  sigset_t before = block_signals();
  *thread = (Thread){new_task(self->pid), before, work, argument};
  thread->task->real_pid = self->real_pid;
  thread->task->is_thread = true;
  require(REAL(pthread_create)(id, attributes, run_thread, thread) == 0, "pthread_create");
  return pthread_sigmask(SIG_SETMASK, &before, NULL);
}

// Only a process of this server can get a signal.
int signal_process(pid_t pid, int number) {
  EACH_TASK {
    if (task->pid != pid || task->is_thread) continue;
    if (task->has_exited || number == 0) return 0;
    task->signals |= 1ULL << (number & 63);
    if (task != self) task->is_due = task->has_signal = true;
    return REAL(kill)(task->real_pid, number);
  }
  errno = ESRCH;
  return -1;
}
REPLACED int kill(pid_t pid, int number) { return self ? signal_process(abs(pid), number) : REAL(kill)(pid, number); }

REPLACED pid_t waitpid(pid_t pid, int *status, int options) {
  if (!self) return REAL(waitpid)(pid, status, options);
  for (;; end_turn(NEVER)) {
    bool has_child = false;
    EACH_TASK {
      if (task->parent_pid != self->pid || (pid > 0 && pid != task->pid)) continue;
      has_child = true;
      if (!task->has_exited) continue;
      int how = 0;
      REAL(waitpid)(task->real_pid, &how, 0);
      // The server would recover, and its clients would see a fault that no run has injected.
      require(!WIFSIGNALED(how) || task->signals >> (WTERMSIG(how) & 63) & 1, "a process has crashed or was killed");
      if (status) *status = how;
      pid = task->pid;
      task->pid = 0;
      return pid;
    }
    if (!has_child) errno = ECHILD;
    if (!has_child || (options & WNOHANG)) return has_child ? 0 : -1;
  }
}

// The supervisor begins each connection with its number.
REPLACED int accept4(int fd, __SOCKADDR_ARG address, socklen_t *length, int flags) {
  int connection = REAL(accept4)(fd, address, length, flags);
  if (connection < 0 || !self) return connection;
  int32_t number = -1;
  bool is_whole = recv(connection, &number, sizeof number, MSG_DONTWAIT) == sizeof number;
  require(is_whole && number >= 0 && number < CONNECTIONS_MAX, "a connection from outside of the simulation");
  accepted = (__typeof__(accepted)){number, connection, NULL};
  world->owners[number] = self;
  return connection;
}
REPLACED int accept(int fd, __SOCKADDR_ARG address, socklen_t *length) { return accept4(fd, address, length, 0); }

REPLACED int close(int fd) {
  if (self && fd >= 0 && fd == accepted.fd) {
    if (accepted.heir) world->owners[accepted.number] = accepted.heir;
    accepted.fd = -1;
  }
  return REAL(close)(fd);
}

// The server neither opens a real port, nor connects to anything.
static int refuse(void) {
  errno = EACCES;
  return -1;
}
REPLACED int socket(int family, int type, int protocol) {
  return self && family != AF_UNIX ? refuse() : REAL(socket)(family, type, protocol);
}
REPLACED int connect(int fd, __CONST_SOCKADDR_ARG address, socklen_t length) {
  return self ? refuse() : REAL(connect)(fd, address, length);
}

// A System V segment would outlive a kill. Anonymous memory stands for it, and its id is its size.
REPLACED int shmget(key_t key __attribute__((unused)), size_t size, int flags) {
  errno = ENOENT;
  return flags & IPC_CREAT ? (int)size : -1;
}
REPLACED void *shmat(int size, const void *address __attribute__((unused)), int flags __attribute__((unused))) {
  return mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
}
REPLACED int shmdt(const void *address __attribute__((unused))) { return 0; }
REPLACED int shmctl(int id __attribute__((unused)), int command, struct shmid_ds *facts __attribute__((unused))) {
  errno = EINVAL;
  return command == IPC_RMID ? 0 : -1;
}
