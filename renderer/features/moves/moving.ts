type SeatAssignment = { seats: readonly { areaId: string; slot: number }[] }

/** How many customers change seats under the selected proposals. A party that shifts along its row keeps some of its seats. */
export const movingIn = (
  parties: readonly (SeatAssignment & { proposals: readonly SeatAssignment[]; chosen: number })[],
): number =>
  parties.flatMap(({ seats, proposals, chosen }) =>
    seats.filter(({ areaId, slot }, n) => {
      const next = proposals[chosen]?.seats[n]
      return next?.areaId !== areaId || next.slot !== slot
    }),
  ).length
