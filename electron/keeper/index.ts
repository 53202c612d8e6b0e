/** The keeper as the rest of the application sees it. */

export { followKeeper, type Keeper, requireKeeper } from './follow'
export { foundHouse } from './joining/found'
export { expectFreeToLeave, type Joined, joinHouse } from './joining/join'
export { refused } from './refuse'
