/** `/manage/halls/move/to/:hallId/:layoutId` lists performances; `/manage/halls/move/event/:eventId` moves one. */
export function MoveRoutes() {
  return null
}
