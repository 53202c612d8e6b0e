import { create } from 'zustand'

/** Which tool of the basket is open. */
export type BasketTool = 'buyer' | 'voucher' | 'price' | 'aside' | 'recall' | 'goods' | 'donation' | 'house'

export const useBasketTool = create<{ tool: BasketTool | undefined }>(() => ({ tool: undefined }))

/** These tools add what is sold beside tickets, also to an empty basket. */
export const addsGoods = (tool: BasketTool | undefined): boolean => tool === 'goods' || tool === 'donation'
