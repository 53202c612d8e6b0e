/** Parses an order's collection code leniently. Accepts upper or lower case, spaces for dashes, 0 for O, and 1 for I. */
export function readCollectCode(text: string): { number: string; code: string } | undefined {
  const [, till, count, secret] = /^(\w+)[\s-]+(\d{6,9})[\s-]+(\w{8})$/.exec(text.trim().toUpperCase()) ?? []
  if (!secret) return undefined
  const number = `${till}-${count}`
  return { number, code: `${number}-${secret.replaceAll('0', 'O').replaceAll('1', 'I')}` }
}
