/** The first matching item of a feed. */
export async function first<Item>(
  feed: Promise<AsyncIterable<Item>>,
  isWanted = (_: Item) => true,
): Promise<Item> {
  for await (const item of await feed) if (isWanted(item)) return item
  throw new Error('A feed ended too early')
}
