import { create } from 'zustand'

/** Which tool of the basket is open. */
export type Tool = 'buyer' | 'voucher' | 'price' | 'aside' | 'recall' | 'goods' | 'house'

export const useBasketTool = create<{ tool: Tool | undefined }>(() => ({ tool: undefined }))
