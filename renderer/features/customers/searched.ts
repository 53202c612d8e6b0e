import { create } from 'zustand'

/** The list's search text. It persists while the screen is open and prefills the form for a new customer. */
export const useSearched = create<string>(() => '')

export const setSearched = (typed: string) => useSearched.setState(typed, true)
