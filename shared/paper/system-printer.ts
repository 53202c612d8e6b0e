import { z } from 'zod'

/** The limits on ticket size. Even the smallest ticket has room for a code that prints clearly at 203 dpi. */
export const stockMm = { least: 50, leastLong: 85, most: 300 }
const side = z.number().min(stockMm.least).max(stockMm.most).multipleOf(0.1)

export const rollPaper = z.looseObject({ kind: z.literal('roll'), widthMm: z.literal([58, 80]) })
export const sheetPaper = z.looseObject({ kind: z.literal('sheet'), size: z.enum(['A4', 'Letter']) })
/** Pre-cut or perforated ticket stock. `widthMm` is measured across the printer, as in its driver. */
export const stockPaper = z
  .looseObject({ kind: z.literal('stock'), widthMm: side, heightMm: side })
  .refine(({ widthMm, heightMm }) => Math.max(widthMm, heightMm) >= stockMm.leastLong)

/** A printer's name in the operating system, and the paper loaded in it. */
export const installedPrinter = z.looseObject({
  name: z.string().regex(/^\P{Cc}{1,260}$/u),
  paper: z.discriminatedUnion('kind', [rollPaper, sheetPaper, stockPaper]),
})
export type InstalledPrinter = z.infer<typeof installedPrinter>
export type SystemPaper = InstalledPrinter['paper']

/** Settings for printing through the operating system. */
export const systemPrinterSettings = z.looseObject({
  /** The printer for tickets and gift cards. */
  tickets: installedPrinter,
  /** The printer for all other documents. If absent, they go to the till's `printer`. Without either, they are not printed. */
  receipts: installedPrinter
    .extend({ paper: z.discriminatedUnion('kind', [rollPaper, sheetPaper]) })
    .optional(),
  printsTickets: z.boolean(),
  printsReceipt: z.boolean(),
})
export type SystemPrinterSettings = z.infer<typeof systemPrinterSettings>
