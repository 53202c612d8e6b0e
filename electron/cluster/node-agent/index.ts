/** The node agent's interface to the rest of the application. */

export { followNodeAgent, type NodeAgent, requireNodeAgent } from './follow'
export { foundVenue } from './joining/found'
export { expectFreeToLeave, type Joined, joinVenue } from './joining/join'
export { refused } from './refuse'
