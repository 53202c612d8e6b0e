/**
 * Before an open page sends its key, the browser host must prove that it is the page's own till, because another program
 * may have taken the port. The page sends a challenge with its request for `/`. The response carries the hexadecimal
 * HMAC-SHA-256 of `text`, computed with the key.
 */
export const hostProof = {
  challengeHeader: 'x-ticketcd-challenge',
  proofHeader: 'x-ticketcd-proof',
  /** `host` includes the port, so a proof obtained from the till at another port is invalid. */
  text: (host: string, challenge: string) => `${host} ${challenge}`,
}
