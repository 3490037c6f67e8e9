/* client.c -- the application for `serve -- COMMAND` in empty_root.sh, where no other client can run.
 *
 * It sends each argument as an inline command to the port in REDIS_URL, and prints the replies. */
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

/* Returns -1 if it fails. */
static int connect_to(const char *url)
{
    const char *port = url ? strrchr(url, ':') : NULL;
    if (!port) return -1;
    struct sockaddr_in address = {.sin_family = AF_INET,
                                  .sin_port = htons((uint16_t)strtoul(port + 1, NULL, 10)),
                                  .sin_addr = {htonl(INADDR_LOOPBACK)}};
    int node = socket(AF_INET, SOCK_STREAM, 0);
    if (node < 0) return -1;
    if (connect(node, (const struct sockaddr *)&address, sizeof(address)) == 0) return node;
    close(node);
    return -1;
}

int main(int count, char **words)
{
    int node = connect_to(getenv("REDIS_URL"));
    if (node < 0) {
        perror("client: cannot connect to REDIS_URL");
        return 1;
    }
    for (int i = 1; i < count; i++) dprintf(node, "%s\r\n", words[i]);
    dprintf(node, "QUIT\r\n");
    char replies[4096];
    ssize_t size;
    while ((size = read(node, replies, sizeof(replies))) > 0)
        fwrite(replies, 1, (size_t)size, stdout);
    close(node);
    return size < 0;
}
