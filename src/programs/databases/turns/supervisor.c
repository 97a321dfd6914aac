// The process that quorate starts never reaches the server's `main`. It stays here as the supervisor, forks the server
// for each start, and gives out the turns. `supervisor.ts` is the other end of its two pipes.
#include "turns.h"

#include <fcntl.h>
#include <linux/futex.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

enum { COMMANDS = 3, ANSWERS, LIBRARY };
typedef enum { KEEP, RESTORE, START, KILL, SIGNAL, TICK, CONNECT, WRITE, END, CLOSE } CommandKind;
typedef enum { IDLE, BUSY, DATA, ENDED, EXITED } AnswerKind;

// Commands and answers are followed by `length` bytes.
typedef struct {
  int32_t kind, number, length, sync_us_max;
  double now_us, wall_offset_us;
} Command;

typedef struct {
  int fd;  // 0 if it is closed
  bool ends;
  char *unsent;
  size_t sent, length;
} Connection;

World *world;
_Thread_local Task *self;
int turn_ended;
static int heartbeat, connections_used, pidfds[TASKS_MAX];
static Connection connections[CONNECTIONS_MAX];
static struct sockaddr_un address = {.sun_family = AF_UNIX};
static char *folder;
static FILE *answers;

static void close_connection(Connection *connection) {
  if (connection->fd != 0) close(connection->fd);
  free(connection->unsent);
  *connection = (Connection){0};
}

static void close_pidfd(const Task *task) {
  int *pidfd = &pidfds[task - world->tasks];
  if (*pidfd != 0) close(*pidfd);
  *pidfd = 0;
}

// A process may lead a group with programs that it has started. Orphans become children of the supervisor.
static void kill_server(void) {
  EACH_TASK {
    if (task->real_pid > 0 && !task->has_exited && kill(-task->real_pid, SIGKILL) != 0) kill(task->real_pid, SIGKILL);
    close_pidfd(task);
  }
  EACH_TASK if (task->real_pid > 0 && !task->is_thread) waitpid(task->real_pid, NULL, 0);
  while (connections_used > 0) close_connection(&connections[--connections_used]);
  memset(world, 0, sizeof *world);
}

static _Noreturn void clean_up(void) {
  if (world && world != MAP_FAILED) kill_server();
  remove_tree(AT_FDCWD, folder);
  _exit(0);
}

_Noreturn void fail(const char *what) {
  dprintf(STDERR_FILENO, "quorate: %s (%s)\n", what, strerror(errno));
  if (!self && folder) clean_up();
  // The whole server must end, or the run would go on without one of its processes.
  if (self) REAL(kill)(world->tasks->real_pid, SIGKILL);
  _exit(1);
}

static void answer(AnswerKind kind, int32_t number, const void *bytes, int32_t length) {
  int32_t head[] = {(int32_t)kind, number, length};
  bool is_written =
      fwrite(head, sizeof head, 1, answers) == 1 && (length == 0 || fwrite(bytes, length, 1, answers) == 1);
  if (!is_written || (kind <= BUSY && fflush(answers) != 0)) clean_up();
}

static void note_exit(pid_t pid) {
  EACH_TASK {
    if (task->pid != pid) continue;
    close_pidfd(task);
    task->has_exited = true;
    if (task->is_thread)
      task->pid = 0;
    else
      signal_process(task->parent_pid, SIGCHLD);
  }
  if (pid != world->tasks->pid) return;
  int status = 0;
  waitpid(world->tasks->real_pid, &status, 0);
  world->tasks->pid = 0;
  answer(EXITED, status, NULL, 0);
}

// Waits until the task ends its turn or exits. Meanwhile, quorate only ever closes the pipe.
static void give_turn(Task *task) {
  int *pidfd = &pidfds[task - world->tasks];
  if (*pidfd == 0) *pidfd = (int)syscall(SYS_pidfd_open, task->real_pid, 0);
  require(*pidfd > 0, "pidfd_open, which needs Linux 5.3");
  if (task->alarm_us <= world->now_us && signal_process(task->pid, SIGALRM) == 0) task->alarm_us = NEVER;
  task->is_due = false;
  task->deadline_us = NEVER;
  pid_t pid = task->pid;
  atomic_store(&task->has_turn, 1);
  syscall(SYS_futex, &task->has_turn, FUTEX_WAKE, 1, NULL, NULL, 0);
  struct pollfd fds[] = {{turn_ended, POLLIN, 0}, {*pidfd, POLLIN, 0}, {heartbeat, POLLIN, 0}, {COMMANDS, POLLIN, 0}};
  for (eventfd_t count; !fds[0].revents && !fds[1].revents;) {
    if (poll(fds, 4, -1) < 0 || fds[3].revents) clean_up();
    if (fds[0].revents) eventfd_read(turn_ended, &count);
    if (fds[2].revents && eventfd_read(heartbeat, &count) == 0) answer(BUSY, 0, NULL, 0);
  }
  if (!fds[0].revents)
    note_exit(pid);
  else if (task->pid == 0)
    close_pidfd(task);
  // A thread may have written to a pipe for which the first thread waits.
  if (task->is_thread) world->tasks->is_due = true;
}

static void wake_owner(int number) { (world->owners[number] ? world->owners[number] : world->tasks)->is_due = true; }

static bool send_unsent(Connection *connection) {
  size_t left = connection->length - connection->sent;
  ssize_t sent = left == 0 ? 0 : send(connection->fd, connection->unsent + connection->sent, left, MSG_NOSIGNAL);
  if (sent > 0) connection->sent += sent;
  if (connection->sent < connection->length) return sent > 0;
  bool ends = connection->ends && shutdown(connection->fd, SHUT_WR) == 0;
  connection->sent = connection->length = connection->ends = 0;
  return sent > 0 || ends;
}

// Moves bytes both ways, and returns whether any moved.
static bool pump(void) {
  static struct pollfd fds[CONNECTIONS_MAX];
  static char bytes[1 << 20];
  bool has_moved = false;
  for (int at = 0; at < connections_used; at++)
    fds[at] = (struct pollfd){connections[at].fd == 0 ? -1 : connections[at].fd, POLLIN, 0};
  poll(fds, connections_used, 0);
  for (int at = 0; at < connections_used; at++) {
    bool has_sent = send_unsent(&connections[at]);
    ssize_t length = fds[at].revents ? read(fds[at].fd, bytes, sizeof bytes) : -1;
    if (length > 0)
      answer(DATA, at, bytes, (int32_t)length);
    else if (fds[at].revents)
      answer(ENDED, at, NULL, 0), close_connection(&connections[at]);
    // The owner may wait for room, which even a short read can make.
    if (has_sent || length > 0) wake_owner(at), has_moved = true;
  }
  return has_moved;
}

static int64_t due_us(const Task *task) {
  if (task->has_exited) return NEVER;
  return task->is_due ? 0 : task->deadline_us < task->alarm_us ? task->deadline_us : task->alarm_us;
}

// Runs the server until all of it waits. The seed decides which of the due tasks goes first.
static void settle(void) {
  pump();
  for (int count = 1; count > 0 || pump();) {
    Task *due[TASKS_MAX];
    count = 0;
    EACH_TASK if (due_us(task) <= world->now_us) due[count++] = task;
    if (count > 0) give_turn(due[count == 1 ? 0 : draw() % count]);
  }
  int64_t next_us = NEVER;
  bool is_syncing = false;
  EACH_TASK {
    if (due_us(task) < next_us) next_us = due_us(task);
    is_syncing |= task->is_syncing;
  }
  double times_us[] = {next_us == NEVER ? -1 : (double)next_us, (double)world->now_us};
  answer(IDLE, is_syncing, times_us, sizeof times_us);
}

static void open_connection(int32_t number) {
  int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
  require(fd > 0, "socket");
  connections[number].fd = fd;
  world->owners[number] = NULL;
  if (number >= connections_used) connections_used = number + 1;
  if (connect(fd, (struct sockaddr *)&address, sizeof address) == 0 && write(fd, &number, sizeof number) > 0) return;
  require(errno != EAGAIN, "too many connections wait to be accepted");
  close_connection(&connections[number]);
  answer(ENDED, number, NULL, 0);
}

static void read_command(void *into, size_t length) {
  for (size_t done = 0; done < length;) {
    ssize_t count = read(COMMANDS, (char *)into + done, length - done);
    if (count <= 0) clean_up();
    done += count;
  }
}

static void serve_connection(const Command *command) {
  require(command->number >= 0 && command->number < CONNECTIONS_MAX, "too many connections");
  Connection *connection = &connections[command->number];
  if (command->kind == CONNECT) open_connection(command->number);
  if (command->kind == END) connection->ends = true;
  if (command->kind == CLOSE) close_connection(connection);
  if (command->length > 0) {
    char *unsent = realloc(connection->unsent, connection->length + command->length);
    require(unsent != NULL, "realloc");
    connection->unsent = unsent;
    read_command(unsent + connection->length, command->length);
    connection->length += command->length;
  }
  if (connection->fd == 0) close_connection(connection);
  wake_owner(command->number);
}

// Returns true in the new server.
static bool serve(const Command *command) {
  if (command->kind <= KILL) kill_server();
  world->told_us = (int64_t)command->now_us;
  if (world->now_us < world->told_us) world->now_us = world->told_us;
  world->wall_offset_us = (int64_t)command->wall_offset_us;
  world->sync_us_max = command->sync_us_max;
  if (command->kind == KEEP) require(rename("data", "template") == 0, "rename");
  if (command->kind == RESTORE) restore_tree(AT_FDCWD, AT_FDCWD, "template", "data");
  if (command->kind == SIGNAL) signal_process(world->tasks->pid, command->number);
  if (command->kind >= CONNECT) serve_connection(command);
  if (command->kind == START) world->random = (uint32_t)command->number;
  if (command->kind == START && fork_task() == 0) return true;
  settle();
  return false;
}

// Returns only in a new server, which goes on to its `main`.
__attribute__((constructor)) static void supervise(void) {
  const char *socket_path = getenv("QUORATE_SOCKET"), *given_folder = getenv("QUORATE_FOLDER");
  require(socket_path && given_folder, "only quorate can preload this library");
  folder = strdup(given_folder);
  strncpy(address.sun_path, socket_path, sizeof address.sun_path - 1);
  unsetenv("LD_PRELOAD");
  close(LIBRARY);
  // Only the end of the pipe ends the supervisor, so it always cleans up.
  sigset_t all;
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, NULL);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  umask(077);
  world = mmap(NULL, sizeof *world, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  turn_ended = eventfd(0, EFD_CLOEXEC);
  heartbeat = timerfd_create(CLOCK_MONOTONIC, 0);
  answers = fdopen(ANSWERS, "w");
  require(world != MAP_FAILED && turn_ended > 0 && heartbeat > 0 && answers, "the supervisor can't start");
  timerfd_settime(heartbeat, 0, &(struct itimerspec){{0, 250000000}, {0, 250000000}}, NULL);
  mkdir("data", 0700);
  Command command;
  do read_command(&command, sizeof command);
  while (!serve(&command));
  require(chdir("data") == 0 && fclose(answers) == 0, "chdir");
  close(COMMANDS);
  close(heartbeat);
  sigprocmask(SIG_UNBLOCK, &all, NULL);
}
