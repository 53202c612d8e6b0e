/** All the text that the online shop's customers download. */

export { guestText } from '../audience'
export { format } from '../format'
export { placeText, zoomText } from '../halls/places'
export { planText } from '../halls/plan'
export * from './pages'
export * from './seats'
