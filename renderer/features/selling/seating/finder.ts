/** The functions that search the whole inventory for seats. `find-seats.ts` loads them. */
export { besideOf } from '#shared/selling/beside'
export { elsewhere } from '../../../sale/rules/elsewhere'
export { nextSeats, seatsBefore } from './other-seats'
