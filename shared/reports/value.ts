import { z } from 'zod'

export const value = z.union([z.string(), z.number(), z.null()])

export type ReportValue = z.infer<typeof value>
