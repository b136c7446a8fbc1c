/* The words of a job: KEY=VALUE, with quotes as in a shell. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "swapload.h"

/* The words of a text, and NULL. Quotes and backslashes are a shell's; what only a shell could do is refused. */
char **split(const char *text)
{
  char **words = allocate((strlen(text) + 2) * sizeof *words), *to = allocate(strlen(text) + 2), quote = 0;
  int n = 0;
  bool inside = false;
  for (const char *from = text; *from; from++) {
    if (!quote && strchr(" \t\r", *from)) { /* the last is of a line that Windows ended */
      *to++ = 0;
      inside = false;
      continue;
    }
    if (*from == 27)
      fail("contains terminal colour codes; save the text without them");
    if (!quote && strchr("|&;<>()$`*?", *from))
      fail("%c has no meaning without a shell: quote it, or run sh -c '...'", *from);
    if (!inside)
      words[n++] = to;
    inside = true;
    if (*from == quote)
      quote = 0;
    else if (!quote && strchr("'\"", *from))
      quote = *from;
    else if (*from == '\\' && from[1] && (!quote || (quote == '"' && strchr("\"\\$`", from[1]))))
      *to++ = *++from;
    else
      *to++ = *from;
  }
  if (quote)
    fail("a quote is not closed: %c", quote);
  return words;
}

/* Prints words on one line, so that a shell reads the same words. */
void print_quoted(char **words)
{
  for (int i = 0; words[i]; i++) {
    const char *word = words[i];
    size_t plain = strspn(word, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./:,=+@%-");
    printf("%s", i ? " " : "");
    if (*word && !word[plain]) {
      printf("%s", word);
      continue;
    }
    printf("'");
    for (; *word; word++)
      printf(*word == '\'' ? "'\\''" : "%c", *word);
    printf("'");
  }
  printf("\n");
}

const char *value(int argc, char **argv, const char *key, const char *otherwise)
{
  size_t length = strlen(key);
  for (int i = 0; i < argc; i++)
    if (!strncmp(argv[i], key, length) && argv[i][length] == '=')
      return argv[i] + length + 1;
  return otherwise;
}

/* A value that is one of two words; whether it is the second. */
bool choice(int argc, char **argv, const char *key, const char *first, const char *second)
{
  const char *text = value(argc, argv, key, first);
  if (strcmp(text, first) && strcmp(text, second))
    fail("%s is %s or %s, not %s", key, first, second, text);
  return !strcmp(text, second);
}

void one_of(const char *key, const char *text, const char *first, const char *second, const char *third)
{
  if (strcmp(text, first) && strcmp(text, second) && strcmp(text, third))
    fail("%s is %s, %s or %s, not %s", key, first, second, third, text);
}

/* A whole number of at least 1; with bytes, it may end in K, M or G. */
uint64_t amount(int argc, char **argv, const char *key, const char *otherwise, bool bytes)
{
  const char *text = value(argc, argv, key, otherwise);
  char *end;
  uint64_t number = strtoull(text, &end, 10);
  if (bytes && *end && strchr("KMG", *end))
    number <<= *end == 'K' ? 10 : *end == 'M' ? 20 : 30, end++;
  if (*end || *text < '0' || *text > '9' || number == 0)
    fail("%s is a whole number%s, not %s", key, bytes ? " of bytes, such as 32M" : "", text);
  return number;
}

/* Refuses what has a key that is none of keys, which end with NULL. */
void check_keys(int argc, char **argv, const char *const *keys)
{
  for (int i = 0; i < argc; i++) {
    int key = 0;
    size_t length = strcspn(argv[i], "=");
    while (argv[i][length] && keys[key] && (strncmp(argv[i], keys[key], length) || keys[key][length]))
      key++;
    if (!keys[key])
      fail("there is no key %.*s", (int)length, argv[i]);
    for (int j = 0; argv[i][length] && j < i; j++)
      if (!strncmp(argv[i], argv[j], length + 1))
        fail("%.*s is given twice", (int)length, argv[i]);
  }
}

/* What is wrong with the settings that every job has. */
void check_settings(int argc, char **argv)
{
  choice(argc, argv, "areas", "1", "2");
  one_of("lru", value(argc, argv, "lru", "default"), "default", "classic", "mglru");
  one_of("mode", value(argc, argv, "mode", "cluster_hdd"), "cluster_hdd", "cluster_ssd", "vma");
  const char *name = value(argc, argv, "name", "");
  if (!*name || strlen(name) > 60 || name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_-")])
    fail("name is 1 to 60 of a-z, 0-9, _ and -, not '%s'", name);
  const char *cluster = value(argc, argv, "page_cluster", "3");
  if (strlen(cluster) != 1 || *cluster < '0' || *cluster > '8')
    fail("page_cluster is 0 to 8, not %s", cluster);
  const char *device = value(argc, argv, "device", "virtio-blk");
  int latency, end = 0;
  char unit[3] = "";
  if (strcmp(device, "virtio-blk")
      && (sscanf(device, "null_blk:%5d%2[a-z]%n", &latency, unit, &end) != 2 || device[end] || latency < 1
          || (strcmp(unit, "us") && strcmp(unit, "ms"))))
    fail("device is virtio-blk or null_blk:LATENCY, such as null_blk:2ms, not %s", device);
  const char *zswap = value(argc, argv, "zswap", "N");
  int percent;
  char shrinker, rest;
  if (strcmp(zswap, "N")
      && (sscanf(zswap, "%*[a-z0-9-]:%*[a-z0-9]:%d:%c%c", &percent, &shrinker, &rest) != 2 || percent < 1
          || percent > 100 || (shrinker != 'Y' && shrinker != 'N')))
    fail("zswap is N or COMPRESSOR:ZPOOL:MAX_POOL_PERCENT:Y|N, such as zstd:zsmalloc:20:N, not %s", zswap);
}
