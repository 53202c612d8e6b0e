import { z } from 'zod'
import { networkAddress } from '../base/network-address'

/**
 * The address of a terminal's roll printer: a raw network port (9100 by default), or a local device file. The file must
 * be a printer or a serial line, so that settings can never name any other file.
 */
export const printerAddress = z.discriminatedUnion('kind', [
  z.looseObject({ kind: z.literal('network'), ...networkAddress.shape }),
  z.looseObject({
    kind: z.literal('device'),
    path: z.string().regex(/^\/dev\/((usb\/)?lp\d{1,3}|tty(USB|ACM|S)\d{1,3})$/),
  }),
])
export type PrinterAddress = z.infer<typeof printerAddress>

/** A terminal's printer, and what it prints automatically after a sale. */
export const printerSettings = z.looseObject({
  address: printerAddress,
  /** The paper's width. */
  widthMm: z.union([z.literal(58), z.literal(80)]),
  /** The letters in a line of 80 mm. Absent: as the printer's model has them, or 48 if it does not tell. */
  columns: z.union([z.literal(42), z.literal(48)]).optional(),
  printsTickets: z.boolean(),
  printsReceipt: z.boolean(),
  /** The drawer is connected to the printer, and opens when cash is taken or given back. */
  opensDrawer: z.boolean(),
})
export type PrinterSettings = z.infer<typeof printerSettings>
