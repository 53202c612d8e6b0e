import { z } from 'zod'

export const text = z.string()
export const number = z.number()
export const nothing = z.object({})
export const named = z.object({ name: text })
export const fromTo = <S extends z.ZodType>(value: S) => z.object({ from: value, to: value })
