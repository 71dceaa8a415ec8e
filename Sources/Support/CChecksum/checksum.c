#include "checksum.h"

#include <string.h>

static uint32_t after_zero_bit(uint32_t crc) { return (crc >> 1) ^ (0x82F63B78u & (0u - (crc & 1u))); }

static uint32_t crc32c_bitwise(uint32_t crc, const unsigned char *bytes, size_t length) {
    for (size_t i = 0; i < length; i++) {
        crc ^= bytes[i];
        for (int bit = 0; bit < 8; bit++) crc = after_zero_bit(crc);
    }
    return crc;
}

#if defined(__x86_64__)
#include <nmmintrin.h>
#define FEATURE "sse4.2"
#define HAS_FEATURE __builtin_cpu_supports(FEATURE)
#define AFTER_WORD _mm_crc32_u64
#define AFTER_BYTE _mm_crc32_u8
#elif defined(__aarch64__)
#include <arm_acle.h>
#include <sys/auxv.h>
#define FEATURE "crc"
// The compiler targets baseline ARMv8, where the CRC instructions are optional, so check with the kernel at run time.
#define HAS_FEATURE (getauxval(AT_HWCAP) & HWCAP_CRC32)
#define AFTER_WORD __crc32cd
#define AFTER_BYTE __crc32cb
#endif

#ifdef FEATURE
// A CRC instruction waits up to three cycles for the previous result, so three lanes are computed in parallel.
// Together they cover almost a 4 KiB page.
enum { LANE_BYTES = 1360 };

// Advances a CRC over one lane of zero bytes, by multiplying it by x to the power of the lane's length in bits.
static uint32_t after_zero_lane(uint32_t crc) {
    uint32_t product = 0, power = 0xD6A79573u;
    for (int bit = 31; bit >= 0; bit--) {
        product ^= power & (0u - (crc >> bit & 1u));
        power = after_zero_bit(power);
    }
    return product;
}

static uint64_t word_at(const unsigned char *bytes) {
    uint64_t word;
    memcpy(&word, bytes, 8);
    return word;
}

__attribute__((target(FEATURE)))
static uint32_t crc32c_hardware(uint32_t crc, const unsigned char *bytes, size_t length) {
    for (; length >= 3 * LANE_BYTES; bytes += 3 * LANE_BYTES, length -= 3 * LANE_BYTES) {
        uint32_t second = 0, third = 0;
        for (const unsigned char *word = bytes; word < bytes + LANE_BYTES; word += 8) {
            crc = (uint32_t)AFTER_WORD(crc, word_at(word));
            second = (uint32_t)AFTER_WORD(second, word_at(word + LANE_BYTES));
            third = (uint32_t)AFTER_WORD(third, word_at(word + 2 * LANE_BYTES));
        }
        crc = after_zero_lane(after_zero_lane(crc) ^ second) ^ third;
    }
    for (; length >= 8; bytes += 8, length -= 8) crc = (uint32_t)AFTER_WORD(crc, word_at(bytes));
    while (length-- > 0) crc = AFTER_BYTE(crc, *bytes++);
    return crc;
}
#endif

uint32_t estoque_crc32c(uint32_t seed, const void *bytes, size_t length) {
#ifdef FEATURE
    if (HAS_FEATURE) return ~crc32c_hardware(~seed, bytes, length);
#endif
    return ~crc32c_bitwise(~seed, bytes, length);
}
