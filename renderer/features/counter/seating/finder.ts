/** What looks for seats through the whole house. It is loaded by `find-seats.ts`. */
export { besideOf } from '#shared/domain/beside'
export { elsewhere } from '../../../till/rules/elsewhere'
export { nextSeats, seatsBefore } from './other-seats'
