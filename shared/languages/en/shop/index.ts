/** All the text that the online shop's customers download. */

export { guestText } from '../audience'
export { format } from '../format'
export { placeText } from '../halls/places'
export * from './pages'
export * from './seats'
