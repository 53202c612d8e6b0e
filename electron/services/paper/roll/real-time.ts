const dle = 0x10
/** EOT requests the status, ENQ can clear the buffer, and DC4 opens the drawer or switches the printer off. */
const realTime = [0x04, 0x05, 0x14]
/** The DLE byte with one extra dot set, next to its existing dot. */
const twoDots = 0x18

/**
 * A printer executes a real-time command wherever its bytes appear, even in image data. Print data never contains such
 * commands on purpose, so this adds a dot wherever an image's bytes happen to form a command.
 */
export const withoutRealTimeCommands = (paper: Uint8Array): Uint8Array =>
  paper.map((byte, at) => (byte === dle && realTime.includes(paper[at + 1] ?? 0) ? twoDots : byte))
