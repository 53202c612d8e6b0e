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

/** What this till knows of a performance's pack without the cluster. */
const packState = z.looseObject({
  rules: packRules.loose(),
  tills: z.array(named),
  /** The names of the windows that are running, and got no share because they began later. */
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

/** A blank ticket that was typed in. With `clash`, its place could not be had. `back`: its order was taken back. `void`: it was typed wrongly. */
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
  /** Saves this till's pack now, before its time if need be. */
  save: writes('cashier').input(ofEvent).output(done).errors(refusing('NOT_FOUND', 'DISK_FAILED')),
  /** Prints the saved pack, also without the cluster. Answers at once. */
  print: reads('cashier').input(ofEvent).output(done).errors(refusing('NOT_FOUND', 'NO_PRINTER')),
  /** Divides the seats among the windows that are running now. Earlier papers no longer hold. */
  divide: writes('manager')
    .input(ofEvent)
    .output(done)
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE', 'DISK_FAILED')),
  setRules: writes('manager').input(packRules.partial()).output(done).errors(refusing('EDITED_MEANWHILE')),

  /** The blanks that were typed in, by number, live. */
  blanks: reads('cashier')
    .input(ofEvent)
    .output(eventIterator(z.looseObject({ blanks: z.array(enteredManualTicket) }))),
  /** What a blank with this seat, such as `F 12`, may have been sold as. No seat means a standing place. */
  offers: reads('cashier')
    .input(ofEvent.extend({ seat: z.string().max(40) }))
    .output(z.looseObject({ offers: z.array(offer) })),
  /** Books a blank, also after sales have ended. Resending `orderId` retries the same booking. */
  enter: writesStep('price-changed')
    .input(
      ofEvent.extend({
        orderId: id,
        blank: z.number().int().min(1).max(99_999),
        choice,
        method,
        /** What was taken, with the fee, if that is not the chosen price. Only a manager may give it. */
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

/** These read only the till's disk. They need a cashier, unless the till is without its cluster. */
export const savedPacksContract = {
  packs: reads('anyone').output(
    z.looseObject({ packs: z.array(z.looseObject({ eventId: z.string(), title: z.string() })) }),
  ),
  pack: reads('anyone')
    .input(ofEvent)
    .output(z.looseObject({ fileName: z.string(), base64: z.string() }))
    .errors(refusing('NOT_FOUND')),
}
