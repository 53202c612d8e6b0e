import type { StoppedBecause } from '../../demo/contract'
import { counted } from './format'

const tickets = (howMany: number) => counted(howMany, 'ticket')

export const demoText = {
  name: 'Demo',
  hide: 'Hide this bar',
  end: {
    title: 'End the demo?',
    body: 'The till restarts empty, so that you can set up your own venue or join other tills. Everything in the demo, including your changes, is moved to a subfolder of the data folder.',
    keep: 'Keep the demo',
    confirm: 'End the demo',
  },
  shopHint: 'Buy a ticket as a customer, without real money. The access code FRIENDS unlocks member prices.',
  secondCashier: 'Second cashier',
  begins: (name: string) => `${name} is opening her till.`,
  sold: (name: string, till: string, howMany: number, event: string) =>
    `${name} at ${till} sold ${tickets(howMany)} for ${event}.`,
  soldInAll: (name: string, howMany: number) => `${name} sold ${tickets(howMany)} in her shift.`,
  stopped: {
    enough: name => `${name} has served her queue and closed her till.`,
    'few-left': name => `${name} has left the last seats for you.`,
    failed: name => `${name} had to stop selling. Turn on Second cashier to try again.`,
  } satisfies Record<StoppedBecause, (name: string) => string>,
}
