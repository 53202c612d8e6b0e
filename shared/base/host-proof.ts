/**
 * How the browser host proves to an open page that it is the page's own till, before the page sends its key. This is
 * needed because another program may have taken the port. The page sends a challenge with its request for `/`, and the
 * response carries the hexadecimal HMAC-SHA-256 of `text` under the key.
 */
export const hostProof = {
  challengeHeader: 'x-ticketcd-challenge',
  proofHeader: 'x-ticketcd-proof',
  /** `host` includes the port, so a proof obtained from the till at another port is invalid. */
  text: (host: string, challenge: string) => `${host} ${challenge}`,
}
