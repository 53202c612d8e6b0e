import type { ComponentType } from 'react'
import { create } from 'zustand'

/** Loads beside the counter, and not when it is opened: the key after A must find the list there. */
const useLoaded = create<{ List?: ComponentType }>(() => ({}))
void import('./goods-list').then(({ GoodsList }) => useLoaded.setState({ List: GoodsList }))

/** The list of goods, outside the page's first script. */
export function GoodsPart() {
  const { List } = useLoaded()
  return List && <List />
}
