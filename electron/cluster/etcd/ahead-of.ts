/** Yields the same items, fetching the next while the caller handles the current one. */
export async function* aheadOf<T>(items: AsyncIterable<T>): AsyncGenerator<T> {
  const source = items[Symbol.asyncIterator]()
  let coming = source.next()
  for (;;) {
    const item = await coming
    if (item.done) return
    coming = source.next()
    // A caller that stops early never awaits this promise.
    coming.catch(() => {})
    yield item.value
  }
}
