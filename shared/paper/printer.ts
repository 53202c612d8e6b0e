import { z } from 'zod'
import { networkAddress } from '../base/network-address'
import { portNames } from './port-names'
import { installedPrinter } from './system-printer'

export const printerSystem = z.enum(['linux', 'macos', 'windows'])
export type PrinterSystem = z.infer<typeof printerSystem>

/** A printer shared by a Windows computer. It is accessed through the spooler, so it can never be a file. */
const shareName = /^\\\\[\p{L}\d][\p{L}\d._-]{0,252}\\[^\\/,\p{Cc}]{1,220}$/u
export const isShare = (name: string): boolean => shareName.test(name)

export const isDevicePath = (system: PrinterSystem, path: string): boolean =>
  portNames[system].test(path) || (system === 'windows' && isShare(path))

const network = z.looseObject({ kind: z.literal('network'), ...networkAddress.shape })
const device = z.looseObject({
  kind: z.literal('device'),
  path: z.string().refine(path => printerSystem.options.some(system => isDevicePath(system, path))),
})
const queue = z.looseObject({ kind: z.literal('queue'), name: installedPrinter.shape.name })

/** The address of a till's roll printer: a raw network port (9100 by default), a local port or share, or a print queue. */
export const printerAddress = z.discriminatedUnion('kind', [network, device, queue])
export type PrinterAddress = z.infer<typeof printerAddress>
/** An address that the till opens directly. */
export type DirectAddress = Exclude<PrinterAddress, { kind: 'queue' }>

/** How the till reaches an address. A share is a print queue on another computer. */
export const routeTo = (address: PrinterAddress): PrinterAddress =>
  address.kind === 'device' && isShare(address.path) ? { kind: 'queue', name: address.path } : address

/** A terminal's printer, and what it prints automatically after a sale. */
export const printerSettings = z.looseObject({
  address: printerAddress,
  /** The paper width. */
  widthMm: z.union([z.literal(58), z.literal(80)]),
  /** Characters per line on 80 mm paper. Defaults to the value for the printer's model, or 48 if the model is not reported. */
  columns: z.union([z.literal(42), z.literal(48)]).optional(),
  printsTickets: z.boolean(),
  printsReceipt: z.boolean(),
  /** The drawer is connected to the printer, and opens when cash is taken or refunded. */
  opensDrawer: z.boolean(),
})
export type PrinterSettings = z.infer<typeof printerSettings>

/**
 * The settings as stored in a till's record. Release 0.11.0 cannot read a record unless its `address` is a network
 * address or a Linux device. Any other address is stored as `actualAddress`, with `address` set to a device that does not
 * exist. A till downgraded to 0.11.0 therefore reports its printer as off and keeps the jobs. Choosing a printer on that
 * till replaces both fields.
 */
export const storedPrinter = printerSettings.extend({ actualAddress: printerAddress.optional() })
type StoredPrinter = z.infer<typeof storedPrinter>

export function toStoredPrinter(settings: PrinterSettings): StoredPrinter {
  const { address } = settings
  if (address.kind === 'network' || (address.kind === 'device' && isDevicePath('linux', address.path)))
    return settings
  return { ...settings, address: { kind: 'device', path: '/dev/lp999' }, actualAddress: address }
}

export const fromStoredPrinter = ({ actualAddress, ...settings }: StoredPrinter): PrinterSettings => ({
  ...settings,
  address: actualAddress ?? settings.address,
})
