import { control } from './codes'
import type { ZvtCommand } from './command'
import { bcd, field } from './fields'
import { receiptColumns } from './receipts'

/** The bits of the registration's config byte. */
const config = { sendsStatuses: 0x08, tillPrints: 0x86 }
/** The bits of the service byte of "Repeat Receipt". */
const service = { sendsStatus: 0x01, printsNothing: 0x02 }

/** Declares the till's paper width (tag 12), and permits "Print Text-Block" (tags 26 and 0A). */
const abilities = [0x12, 1, ...bcd(receiptColumns, 1), 0x26, 4, 0x0a, 2, 0x06, 0xd3]

/** The commands for one terminal and one currency. */
export function commandsFor(terminal: { password: string; printsAtTill: boolean }, currencyNumber: number) {
  const password = bcd(terminal.password, 3)
  const currency = bcd(currencyNumber, 2)
  const money = (minor: number) => [field.amount, ...bcd(minor, 6), field.currency, ...currency]
  const command = (control: number, ...data: number[]): ZvtCommand => ({ control: control, data })
  const repeat = (bits: number) => command(control.repeatReceipt, ...password, field.service, bits)
  const configByte = config.sendsStatuses | (terminal.printsAtTill ? config.tillPrints : 0)
  return {
    register: command(
      control.registration,
      ...[...password, configByte, ...currency],
      ...[field.tlv, abilities.length, ...abilities],
    ),
    lastStatus: repeat(service.sendsStatus | service.printsNothing),
    lastReceipt: repeat(service.sendsStatus),
    endOfDay: command(control.endOfDay, ...password),
    authorise: (minor: number) => command(control.authorisation, ...money(minor)),
    refund: (minor: number) => command(control.refund, ...password, ...money(minor)),
    reverse: (receiptNumber: string, minor: number) =>
      command(control.reversal, ...password, field.receiptNumber, ...bcd(receiptNumber, 2), ...money(minor)),
  }
}
export type ZvtCommands = ReturnType<typeof commandsFor>
