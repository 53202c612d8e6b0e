import { create } from 'zustand'

/** The basket tool that is open. */
export type BasketTool = 'buyer' | 'voucher' | 'price' | 'aside' | 'recall' | 'goods' | 'donation' | 'house'

export const useBasketTool = create<{ tool: BasketTool | undefined }>(() => ({ tool: undefined }))

/** These tools add non-ticket items, and work even with an empty basket. */
export const addsGoods = (tool: BasketTool | undefined): boolean => tool === 'goods' || tool === 'donation'
