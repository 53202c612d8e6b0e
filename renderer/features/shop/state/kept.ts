/** A value in the browser's storage. If storage is blocked or full, the value lasts until the page is closed. */
export function kept(storage: 'localStorage' | 'sessionStorage', name: string) {
  const key = `ticketcd.shop.${name}`
  let inMemory: string | undefined
  return {
    get(): string | undefined {
      try {
        return window[storage].getItem(key) ?? inMemory
      } catch {
        return inMemory
      }
    },
    set(value: string): string {
      inMemory = value
      try {
        window[storage].setItem(key, value)
      } catch {
        // The copy in memory takes its place.
      }
      return value
    },
  }
}
