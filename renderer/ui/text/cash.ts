/** The strings about cash handed over, for every form that takes cash. */
export const cashText = {
  given: 'Cash given',
  exact: 'Exact',
  noChange: 'no change',
  back: (amount: string) => `${amount} back`,
}
