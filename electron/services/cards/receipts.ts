/** Prints a card terminal's receipts, and keeps any that failed to print until the till shuts down. */
export function createReceipts(print: (lines: readonly string[]) => Promise<boolean>, onChange: () => void) {
  const unprinted: (readonly string[])[] = []
  async function add(lines: readonly string[]) {
    if (await print(lines).catch(() => false)) return
    unprinted.push(lines)
    onChange()
  }
  return {
    add: (lines: readonly string[]) => void add(lines),
    unprinted: () => unprinted.length,
    async again() {
      const all = unprinted.splice(0)
      onChange()
      await Promise.all(all.map(add))
    },
  }
}
