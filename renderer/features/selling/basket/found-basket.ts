import { create } from 'zustand'

/** The basket that the search found last. The list of baskets that were put aside begins on it. */
export const useFoundBasket = create<{ basketId?: string }>(() => ({}))
