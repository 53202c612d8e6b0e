import { z } from 'zod'

/** Such as `2026-11`. */
export const month = z.string().regex(/^2\d{3}-(0[1-9]|1[0-2])$/)

export const monthOf = (day: string): string => day.slice(0, 7)

/** The last day of a month, or of the month `later` months after it. */
export const lastDayOf = (of: string, later = 0): string =>
  new Date(Date.UTC(Number(of.slice(0, 4)), Number(of.slice(5, 7)) + later, 0)).toISOString().slice(0, 10)
