import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor } from '../base/money'
import { reads, writes, writesStep } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { packRules } from './pack'

const ofEvent = z.strictObject({ eventId: id })
const done = z.looseObject({})
const method = z.enum(['cash', 'card'])
const named = z.looseObject({ terminalId: z.string(), name: z.string() })

/** What this till knows about a performance's offline pack without asking the cluster. */
const packState = z.looseObject({
  rules: packRules.loose(),
  tills: z.array(named),
  /** The names of the running sales tills that got no seats because they started after the seats were divided. */
  leftOut: z.array(z.string()).optional(),
  /** Empty until the first till has saved its pack. */
  windows: z.array(named.extend({ free: z.number(), firstBlank: z.number(), lastBlank: z.number() })),
  /** `paper` is absent until this edition is sent to the printer. */
  saved: z
    .looseObject({
      at: instant,
      edition: z.number(),
      path: z.string(),
      paper: z.enum(['sent', 'failed']).optional(),
    })
    .optional(),
})
export type OfflinePackState = z.infer<typeof packState>

/** `clash`: the manual ticket's place was unavailable. `back`: its order was reversed. `void`: it was entered incorrectly. */
const enteredManualTicket = z.looseObject({
  blank: z.number(),
  orderId: z.string(),
  number: z.string(),
  areaName: z.string(),
  placeLabel: z.string(),
  totalMinor: z.number(),
  method,
  state: z.enum(['seated', 'other-date', 'clash', 'due', 'back', 'void']),
  /** The order that had the seat. */
  takenBy: z.looseObject({ orderId: z.string(), number: z.string() }).optional(),
})
export type EnteredManualTicket = z.infer<typeof enteredManualTicket>

/** A place with one of its prices. A standing place has no `slot`. */
const choice = z.strictObject({
  areaId: id,
  slot: z.number().int().min(0).max(999_999).optional(),
  ticketType: id,
  priceType: id,
})
const offer = z.looseObject({
  choice,
  areaName: z.string(),
  ticketName: z.string(),
  priceName: z.string(),
  totalMinor: z.number(),
})
export type ManualTicketOffer = z.infer<typeof offer>

export const packsContract = {
  state: reads('cashier').input(ofEvent).output(eventIterator(packState)),
  /** Saves this till's pack now, ahead of schedule if necessary. */
  save: writes('cashier').input(ofEvent).output(done).errors(refusing('NOT_FOUND', 'DISK_FAILED')),
  /** Prints the saved pack, even without the cluster. Returns immediately. */
  print: reads('cashier').input(ofEvent).output(done).errors(refusing('NOT_FOUND', 'NO_PRINTER')),
  /** Divides the seats among the sales tills that are running now. Earlier printouts become invalid. */
  divide: writes('manager')
    .input(ofEvent)
    .output(done)
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE', 'DISK_FAILED')),
  setRules: writes('manager').input(packRules.partial()).output(done).errors(refusing('EDITED_MEANWHILE')),

  /** A live list of the manual tickets entered, by number. */
  blanks: reads('cashier')
    .input(ofEvent)
    .output(eventIterator(z.looseObject({ blanks: z.array(enteredManualTicket) }))),
  /** The possible places and prices for a manual ticket with this seat, such as `F 12`. An empty seat means a standing place. */
  offers: reads('cashier')
    .input(ofEvent.extend({ seat: z.string().max(40) }))
    .output(z.looseObject({ offers: z.array(offer) })),
  /** Records a manual ticket, even after sales have ended. Resending `orderId` retries the same booking. */
  enter: writesStep('price-changed')
    .input(
      ofEvent.extend({
        orderId: id,
        blank: z.number().int().min(1).max(99_999),
        choice,
        method,
        /** The amount taken, including the fee, if it differs from the chosen price. Only a manager may set it. */
        paidMinor: amountMinor.optional(),
      }),
    )
    .output(z.looseObject({ number: z.string(), hasPlace: z.boolean(), isDueBack: z.boolean() }))
    .errors(
      refusing(
        'BLANK_ENTERED',
        'BLANK_IN_BASKET',
        'BLANK_UNKNOWN',
        'NOT_FOUND',
        'NO_SHIFT',
        'APPROVAL_NEEDED',
        'PRICE_NOT_MET',
        'SEAT_TAKEN',
        'ORDER_EXISTS',
        'ORDER_ABANDONED',
        'DISK_FAILED',
      ),
    ),
}

/** These calls only read the till's disk. They require a cashier, unless the till is cut off from its cluster. */
export const savedPacksContract = {
  packs: reads('anyone').output(
    z.looseObject({ packs: z.array(z.looseObject({ eventId: z.string(), title: z.string() })) }),
  ),
  pack: reads('anyone')
    .input(ofEvent)
    .output(z.looseObject({ fileName: z.string(), base64: z.string() }))
    .errors(refusing('NOT_FOUND')),
}
