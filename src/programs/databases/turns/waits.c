// The ways in which a server waits. Each one ends the turn instead.
#include "turns.h"

#include <linux/futex.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/prctl.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <unistd.h>

void await_turn(void) {
  while (!atomic_exchange(&self->has_turn, 0)) syscall(SYS_futex, &self->has_turn, FUTEX_WAIT, 0, NULL, NULL, 0);
}

// Signals are blocked meanwhile, so that their handlers run in the task's own turn.
void end_turn(int64_t deadline_us) {
  sigset_t all, before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  // Postgres asks for another signal at the death of its parent, which would now be blocked.
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  self->deadline_us = deadline_us;
  eventfd_write(turn_ended, 1);
  await_turn();
  pthread_sigmask(SIG_SETMASK, &before, NULL);
}

static int64_t deadline_after(int64_t us) { return us < 0 ? NEVER : world->now_us + us; }

// Takes the result of a poll without a timeout. Unless that is final, ends the turn and asks for another poll.
static bool polls_again(int *ready, int64_t deadline_us) {
  bool had_signal = self->has_signal;
  self->has_signal = false;
  if (*ready != 0 || world->now_us >= deadline_us) return false;
  if (had_signal) {
    *ready = -1;
    errno = EINTR;
  } else {
    end_turn(deadline_us);
  }
  return !had_signal;
}

REPLACED int epoll_wait(int fd, struct epoll_event *events, int count, int ms) {
  if (!self) return REAL(epoll_wait)(fd, events, count, ms);
  for (int64_t deadline_us = deadline_after(ms * 1000LL);;) {
    int ready = REAL(epoll_wait)(fd, events, count, 0);
    if (!polls_again(&ready, deadline_us)) return ready;
  }
}

REPLACED int poll(struct pollfd *fds, nfds_t count, int ms) {
  if (!self) return REAL(poll)(fds, count, ms);
  for (int64_t deadline_us = deadline_after(ms * 1000LL);;) {
    int ready = REAL(poll)(fds, count, 0);
    if (!polls_again(&ready, deadline_us)) return ready;
  }
}

REPLACED int select(int count, fd_set *in, fd_set *out, fd_set *errors, struct timeval *time) {
  if (!self) return REAL(select)(count, in, out, errors, time);
  fd_set none = {0}, wanted[] = {in ? *in : none, out ? *out : none, errors ? *errors : none};
  for (int64_t deadline_us = deadline_after(time ? time->tv_sec * 1000000 + time->tv_usec : -1);;) {
    int ready = REAL(select)(count, in, out, errors, &(struct timeval){0});
    if (!polls_again(&ready, deadline_us)) return ready;
    if (in) *in = wanted[0];
    if (out) *out = wanted[1];
    if (errors) *errors = wanted[2];
  }
}

static int sleep_us(int64_t us) {
  for (int64_t deadline_us = deadline_after(us); world->now_us < deadline_us;) end_turn(deadline_us);
  return 0;
}

REPLACED int nanosleep(const struct timespec *time, struct timespec *left) {
  return self ? sleep_us(time->tv_sec * 1000000 + time->tv_nsec / 1000) : REAL(nanosleep)(time, left);
}
REPLACED int usleep(useconds_t us) { return self ? sleep_us(us) : REAL(usleep)(us); }
REPLACED unsigned sleep(unsigned seconds) {
  return self ? (unsigned)sleep_us(seconds * 1000000LL) : REAL(sleep)(seconds);
}

// A commit takes time, during which its statement is done but invisible. Single statements race only because of this.
// The real disk is never synced: its files only have to survive the death of a process.
REPLACED int fdatasync(int fd) {
  if (!self) return REAL(fdatasync)(fd);
  self->is_syncing = true;
  sleep_us(50 + (int64_t)(draw() % world->sync_us_max));
  self->is_syncing = false;
  return 0;
}
REPLACED int fsync(int fd) { return self ? 0 : REAL(fsync)(fd); }
REPLACED int syncfs(int fd) { return self ? 0 : REAL(syncfs)(fd); }

static void await_change(const void *object) {
  self->awaited = object;
  end_turn(NEVER);
  self->awaited = NULL;
}

static int announce_change(const void *object) {
  if (self) EACH_TASK task->is_due |= task->awaited == object;
  return 0;
}

REPLACED int sem_wait(sem_t *semaphore) {
  if (!self) return REAL(sem_wait)(semaphore);
  while (sem_trywait(semaphore) != 0) await_change(semaphore);
  return 0;
}
REPLACED int sem_post(sem_t *semaphore) {
  announce_change(semaphore);
  return REAL(sem_post)(semaphore);
}

// POSIX allows such a wait to end without a reason, so every waiter is woken.
REPLACED int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex) {
  require(self != NULL, "a thread that takes no turns waits");
  pthread_mutex_unlock(mutex);
  await_change(condition);
  return pthread_mutex_lock(mutex);
}
REPLACED int pthread_cond_signal(pthread_cond_t *condition) { return announce_change(condition); }
REPLACED int pthread_cond_broadcast(pthread_cond_t *condition) { return announce_change(condition); }
