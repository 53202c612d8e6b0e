import { create } from 'zustand'

/** The basket most recently found by search. The list of parked baskets opens with it selected. */
export const useFoundBasket = create<{ basketId?: string }>(() => ({}))
