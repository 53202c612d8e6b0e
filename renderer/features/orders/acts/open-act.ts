import { create } from 'zustand'
import type { FormName } from '../rules/acts'

/** The action whose form is open, and its order. */
export const useOpenAct = create<{ orderId: string; name: FormName | undefined }>(() => ({
  orderId: '',
  name: undefined,
}))
