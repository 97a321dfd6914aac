// A container may run under a user id that has no name, and Postgres's initdb refuses such a user.
#include "turns.h"

#include <pwd.h>
#include <unistd.h>

REPLACED struct passwd *getpwuid(uid_t uid) {
  struct passwd *entry = REAL(getpwuid)(uid);
  if (entry || uid != geteuid()) return entry;
  static struct passwd made_up = {
      .pw_name = "quorate", .pw_passwd = "x", .pw_gecos = "", .pw_dir = "/", .pw_shell = ""};
  made_up.pw_uid = uid;
  made_up.pw_gid = getegid();
  return &made_up;
}
