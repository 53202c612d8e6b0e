import { create } from 'zustand'

/** The number of scans that have opened an order. The URL alone does not reveal a second scan of the same ticket. */
export const useOpenedScans = create(() => 0)
