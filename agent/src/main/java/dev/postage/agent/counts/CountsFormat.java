package dev.postage.agent.counts;

/**
 * The layout of a counts file, shared by {@link CountsWriter} and {@link CountsReader}.
 *
 * <pre>
 *   file      +--------+---------+---------+---------+ ... +-----------+
 *             | magic  | version | block   | block   |     | end block |
 *             | 8      | 2       |         |         |     |           |
 *             +--------+---------+---------+---------+ ... +-----------+
 *
 *   block     +------+--------+---------+        end   +------+--------+----------+
 *             | type | length | payload |        block | 0    | 4      | CRC-32   |
 *             | 1    | varint | length  |              | 1    | 1      | 4        |
 *             +------+--------+---------+              +------+--------+----------+
 *
 *   type  payload
 *   1     fingerprint  count, then count x (key text, value text), keys ascending
 *   2     deliveries   number
 *   3     coverage     classes, methods, hidden counted, hidden uncounted, excluded list, failed list;
 *                      a list is count, then count x (class name text, reason text)
 *   4     methods      count, then count x (class, name text, descriptor text);
 *                      class is varint 0 for "the class of the method before", else varint 1 and the class name text
 *   5     types        count, then count x name text
 *   6     snapshot     mark code (1 octet), delivery number, count, then count x thread; one block for each snapshot
 *   7     call paths   thread name text, count, then count x (caller step, method, instructions, blocks, bytes); one block
 *                      for each name, and none where counts were not kept by path
 *   8     deliverers   count, then count x thread name text; none where no thread entered a delivery point
 *   9     tests        count, then count x (name text of the class that ran it, class name text, name text, descriptor text,
 *                      runs, runs ended by an exception, instructions, blocks and bytes of the first run, of all others
 *                      together, and the lowest and the highest among these); none where costs of delivery points were not told apart
 *   10    handovers    tasks, dispatches; belongs to the last snapshot before it, and is left out if both are 0
 *   11    source names one text for each test of block 9, which comes before it; left out if all are the method names
 *   12    metrics      count, then count x (label text, problem text); left out if there is no extra metric
 *   13    extra counts count, then count x (row step, count, then count x (metric step, value)); comes after block 12 and belongs
 *                      to the last block 6, 7 or 9 before it; left out if all values are 0. The rows of a snapshot are the methods
 *                      of all its threads, those of call paths the three marks of each path, those of tests the four costs of each
 *   14    items        for each thread of the last snapshot before it: count, then count x (metric, name text, value); comes after
 *                      block 12, and is left out if no thread has any
 *   15    live memory  count, then count x (type name text, objects, bytes); then 0, or 1 and the blocks and bytes of direct memory;
 *                      left out if it was not measured
 *   16    mixes        one number for each method of block 4, which comes before it: the bits of its {@link InstructionMix}
 *   17    test items   for each test of block 9: the items of its first run, then those of its later runs, each as a list of block 14;
 *                      comes after blocks 9 and 12, and is left out if no test has any
 *   18    code         count, then count x (1 octet: whether of tests, length, class file); count, then count x unit; then for each
 *                      test of block 9: instructions, blocks and bytes of one-time work in its first run and in its later runs,
 *                      count, then count x (unit, instructions, blocks, bytes), largest argument, problem text.
 *                      A unit is the octet 0 and the three texts of a method, or the octet 1, a jar's name text and its digest
 *   19    service      since, until, 1 octet: whether running, busy threads; for each test of block 9: kind text, 1 octet: 1 if nested,
 *                      plus 2 if continued, two costs; count, then count x (name text, cost). A cost is instructions, blocks, bytes, count, then
 *                      count x (metric, value), and a list of block 14. Comes after blocks 9 and 12; left out if no request began
 *   20    handed over  for each test of block 9: 0 unless it is a test whose work was followed to other threads; else 1, or 2 if
 *                      that work is unfinished, four costs as in block 19, and details as in block 18. Comes after blocks 12 and
 *                      18; left out if all are 0
 *   21    one-time     for each test of block 9: the one-time work of block 18 with all its metrics, as two costs of block 19; then the
 *                      same for its details in block 20, if it has any. Comes after those blocks; left out if block 12 or 18 is
 *   22    inclusive    for each test of block 9, and then for its details in block 20: count, then count x (method,
 *                      entries, instructions, blocks, count, then count x (event text, number)). Methods are numbered
 *                      from 0 as they appear, and a new number is followed by three texts. Left out if all are empty
 *   23    resources    count, then count x (name text, 0 if it was not read or else its digest plus 1). Comes after
 *                      blocks 20 to 22; left out if resources were not recorded
 *   24    production   for each test of block 9, its scaffolding: four costs of block 19, and a list of units as in
 *                      block 18. Then count, and count x set-up method: four texts as in block 9, later runs, four
 *                      costs, details as in blocks 18, 21 and 22, and its scaffolding. Then a list of block 22 for
 *                      other threads. Comes after blocks 20 to 23; left out if methods were not totalled
 *   25    unstamped    for each resource of block 23, a digest that replaces the one there. Comes after block 23;
 *                      only read, since block 23 now has that digest itself
 *
 *   thread             name text, instructions, blocks, bytes, VM bytes,
 *                      count, then count x (method step, instructions, blocks, bytes),
 *                      count, then count x (type step, blocks, bytes)
 * </pre>
 *
 * <ul>
 *   <li>A caller step is the distance back to the path without the last method, 0 where threads begin. The method is 0
 *       beyond the limits of what is kept, else its index and 1. Each of its three counts is a number, that at the begin
 *       of the first delivery, and two changes with the sign in the lowest bit: to the end of the last one, and to the exit.
 *   <li>The magic is the octet 0x8F and the seven letters POSTAGE. The version and the checksum are big-endian.
 *   <li>A varint holds seven bits in each octet, lowest first, with the high bit set on all but the last. Numbers and
 *       counts are varints of at most 63 bits.
 *   <li>VM bytes are the octet 0 when unknown, else the octet 1 and a varint with the sign in its lowest bit.
 *   <li>A step is the distance from the index before, which is -1 at the start of each list; it is never 0.
 *   <li>Text is a varint with its length in octets, then each UTF-16 unit in one to three octets as UTF-8 would write
 *       it, so that every Java string survives, lone surrogates as well.
 *   <li>Blocks 1 to 5 stand once each, 4 and 5 before any 6, 4 before any 7. A reader skips a block type it does not know. The CRC-32
 *       covers every octet before the end block's payload; nothing follows the end block. A file without it is not
 *       complete.
 * </ul>
 *
 * <p>Compatibility: a new kind of block keeps the version. Any change to a block that exists takes the next version,
 * and the reader goes on reading every version there ever was; one file of each is kept with the tests.
 */
final class CountsFormat {
    /** Written by this code; the newest version the reader knows. */
    static final int VERSION = 1;

    static final int END = 0;
    static final int FINGERPRINT = 1;
    static final int DELIVERIES = 2;
    static final int COVERAGE = 3;
    static final int METHODS = 4;
    static final int TYPES = 5;
    static final int SNAPSHOT = 6;
    static final int PATHS = 7;
    static final int DELIVERERS = 8;
    static final int TESTS = 9;
    static final int HANDOVERS = 10;
    static final int SOURCE_NAMES = 11;
    static final int METRICS = 12;
    static final int EXTRA_COUNTS = 13;
    static final int ITEMS = 14;
    static final int LIVE_MEMORY = 15;
    static final int MIXES = 16;
    static final int TEST_ITEMS = 17;
    static final int CODE = 18;
    static final int SERVICE = 19;
    static final int HANDED_OVER = 20;
    static final int ONE_TIME = 21;
    static final int INCLUSIVE = 22;

    static final int RESOURCES = 23;
    static final int PRODUCTION = 24;
    static final int UNSTAMPED = 25;

    /** Raise it with each new type of block; the property tests then demand files that have one. */
    static final int LAST_TYPE = UNSTAMPED;

    static final int MAGIC_LENGTH = 8;
    static final int VERSION_LENGTH = 2;
    static final int CHECKSUM_LENGTH = 4;

    private CountsFormat() {}

    static byte[] magic() {
        return new byte[] {(byte) 0x8F, 'P', 'O', 'S', 'T', 'A', 'G', 'E'};
    }
}
