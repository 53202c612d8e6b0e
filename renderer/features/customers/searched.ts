import { create } from 'zustand'

/** What is typed in the list's search. It stays while the screen is open, and a new customer begins with it. */
export const useSearched = create<string>(() => '')

export const setSearched = (typed: string) => useSearched.setState(typed, true)
