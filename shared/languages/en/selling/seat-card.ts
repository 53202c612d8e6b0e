/** Text for the card that says who has a seat. */
export const seatCardText = {
  whoHas: (seat: string) => `See who has ${seat}`,
  parkedAt: (terminalId: string) => `Parked at ${terminalId}`,
  showParked: 'Show parked basket',
  walkUp: 'Walk-up sale',
  toPay: (amount: string) => `${amount} to pay`,
  invoiced: 'invoiced',
  noOrder: 'No order was found for this seat. It may have just been returned.',
  openOrder: 'Open order',
  takeExpired: 'Release and add to basket',
  showHolds: 'Show this performance’s holds',
  close: 'Close',
}
