import { z } from 'zod'
import { id } from '../base/ids'
import { language } from '../base/language'
import { mailAddress } from '../base/mail-address'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { buyerName } from '../orders/find-orders'
import { phoneNumber } from './phone-number'

export const personName = z.string().trim().min(1).max(120)

export const newCustomer = z.strictObject({
  /** The page generates it, so a retry does not create a second customer. */
  username: id,
  name: personName,
  email: mailAddress.optional(),
  phone: phoneNumber.optional(),
  language: language.optional(),
})
export type NewCustomer = z.infer<typeof newCustomer>

const someCustomers = z.looseObject({ customers: z.array(buyerName) })

/** The people who buy, as the counter needs them. A walk-up needs no name. */
export const customersContract = {
  /** Matches word prefixes of the name, email, telephone number or username; the best match first. */
  find: reads('cashier')
    .input(z.strictObject({ text: z.string().max(120), limit: z.number().int().min(1).max(50) }))
    .output(someCustomers),
  /** The customers who may be the same person: the same address or number, or a name that is nearly the same. */
  likelyDoubles: reads('cashier')
    .input(
      z.strictObject({ name: z.string().max(120), email: z.string().max(254), phone: z.string().max(40) }),
    )
    .output(someCustomers),
  /** Creates a customer who cannot sign in yet: a name for orders, and contact details. */
  create: writes('cashier')
    .input(newCustomer)
    .output(buyerName)
    .errors(refusing('EMAIL_TAKEN', 'USERNAME_TAKEN')),
}
