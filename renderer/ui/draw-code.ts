/** Omits characters that are easily confused when heard or read: 0 and O; 1, I and L; 5 and S; 8 and B; 2 and Z; M and N. */
const alphabet = 'ACDEFGHJKPQRTUVWXY34679'
const groupOf = 4

/**
 * Generates an unguessable code, in groups that are easy to read aloud: `K7QF-3HRT`.
 * @param groups the number of groups; each adds 18 bits of entropy
 */
export function drawCode(groups: number): string {
  // Avoid modulo bias: discard bytes above the last multiple of the alphabet's length.
  const whole = 256 - (256 % alphabet.length)
  const letters: string[] = []
  while (letters.length < groups * groupOf) {
    const [byte = 0] = crypto.getRandomValues(new Uint8Array(1))
    if (byte < whole) letters.push(alphabet[byte % alphabet.length] ?? '')
  }
  return Array.from({ length: groups }, (_, n) =>
    letters.slice(n * groupOf, (n + 1) * groupOf).join(''),
  ).join('-')
}

/** A gift card is money, so its code is longer than a voucher's. */
export const drawGiftCode = (): string => drawCode(3)
