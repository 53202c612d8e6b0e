import type { Base, Routes } from './base'
import { passOn } from './pass-on'
import { type RouterOptions, running } from './services'

export const customersRoutes = (base: Base, options: RouterOptions): Routes<'customers'> => {
  const customers = () => running(options).customers
  return passOn(base, 'customers', customers, {
    find: base.customers.find.handler(async ({ input }) => ({
      customers: await customers().find(input.text, input.limit),
    })),
  })
}
