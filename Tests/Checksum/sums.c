// Holds the checksum against its published check value, and against itself in two pieces of any length and alignment.
#include <assert.h>
#include <stdio.h>

#include "checksum.h"

int main(void) {
    assert(estoque_crc32c(0, "123456789", 9) == 0xE3069283);
    // Long enough for lanes to be joined twice.
    unsigned char page[8192];
    for (size_t i = 0; i < sizeof page; i++) page[i] = (unsigned char)(i * i / 7);
    uint32_t whole = estoque_crc32c(0, page, sizeof page);
    for (size_t cut = 0; cut <= sizeof page; cut++) {
        assert(estoque_crc32c(estoque_crc32c(0, page, cut), page + cut, sizeof page - cut) == whole);
    }
    printf("%08x\n", whole);
}
