const dle = 0x10
/** EOT asks for the status, ENQ can clear the buffer, DC4 opens the drawer or switches the printer off. */
const realTime = [0x04, 0x05, 0x14]
/** DLE with one more dot beside its own. */
const twoDots = 0x18

/**
 * A printer carries out a real-time command wherever its bytes stand, even among the dots of a picture. Paper has no
 * such commands of its own, so this adds one dot wherever a picture happens to spell one.
 */
export const withoutRealTimeCommands = (paper: Uint8Array): Uint8Array =>
  paper.map((byte, at) => (byte === dle && realTime.includes(paper[at + 1] ?? 0) ? twoDots : byte))
