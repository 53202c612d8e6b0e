/** Waits for the first feed state that satisfies `holds`. */
export async function told<T>(
  feed: Promise<AsyncIterable<T>>,
  holds: (state: T) => boolean = () => true,
): Promise<T> {
  for await (const state of await feed) if (holds(state)) return state
  throw new Error('the feed ended')
}
