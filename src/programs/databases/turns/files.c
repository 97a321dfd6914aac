// The server's files. The supervisor handles them, since it runs as their owner. No link is ever followed.
#include "turns.h"

#include <dirent.h>
#include <fcntl.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

static DIR *open_folder(int parent, const char *name) {
  int fd = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW);
  return fd < 0 ? NULL : fdopendir(fd);
}

static struct dirent *next_entry(DIR *folder) {
  struct dirent *entry = readdir(folder);
  while (entry && (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0)) entry = readdir(folder);
  return entry;
}

void remove_tree(int parent, const char *name) {
  DIR *folder = unlinkat(parent, name, 0) == 0 ? NULL : open_folder(parent, name);
  if (!folder) return;
  for (struct dirent *entry; (entry = next_entry(folder));) remove_tree(dirfd(folder), entry->d_name);
  closedir(folder);
  unlinkat(parent, name, AT_REMOVEDIR);
}

// The copy gets the time 0, so any later write shows. O_TRUNC would make ext4 write the file to the real disk.
static void copy_file(int from, int to, const char *name) {
  int source = openat(from, name, O_RDONLY | O_NOFOLLOW);
  int target = openat(to, name, O_WRONLY | O_CREAT | O_NOFOLLOW, 0600);
  ssize_t copied = 1;
  while (copied > 0) copied = sendfile(target, source, NULL, 1 << 30);
  require(copied == 0 && ftruncate(target, lseek(target, 0, SEEK_CUR)) == 0, name);
  require(futimens(target, (struct timespec[2]){0}) == 0, name);
  close(source);
  close(target);
}

static void restore_entry(int from, int to, const char *name) {
  struct stat facts;
  if (fstatat(to, name, &facts, AT_SYMLINK_NOFOLLOW) == 0 && S_ISREG(facts.st_mode) && facts.st_mtime == 0) return;
  require(fstatat(from, name, &facts, AT_SYMLINK_NOFOLLOW) == 0, name);
  if (S_ISDIR(facts.st_mode))
    restore_tree(from, to, name, name);
  else
    copy_file(from, to, name);
}

// Makes the second folder equal to the first one.
void restore_tree(int from, int to, const char *from_name, const char *to_name) {
  mkdirat(to, to_name, 0700);
  DIR *source = open_folder(from, from_name), *target = open_folder(to, to_name);
  require(source && target, to_name);
  int surplus = 0;
  for (struct dirent *entry; (entry = next_entry(source)); surplus--)
    restore_entry(dirfd(source), dirfd(target), entry->d_name);
  while (next_entry(target)) surplus++;
  rewinddir(target);
  for (struct dirent *entry; surplus > 0 && (entry = next_entry(target));) {
    if (faccessat(dirfd(source), entry->d_name, F_OK, 0) == 0) continue;
    remove_tree(dirfd(target), entry->d_name);
    surplus--;
  }
  closedir(source);
  closedir(target);
}
