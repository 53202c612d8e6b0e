/** Text for every form that asks for a supervisor's approval. */
export const approvalText = {
  by: 'Supervisor',
  pin: 'PIN',
  missing: { pin: 'Enter four to eight digits.', reason: 'Enter a short reason.' },
  alone: 'No supervisor here',
  why: 'Reason for continuing without approval',
  aloneHint: 'A manager will review this later.',
  ofDemo: (pin: string) => `In the demo, the PIN is ${pin}.`,
  nobody: 'No supervisor has a PIN yet. A manager can sign in and set one under “Your PIN”.',
}

/** Text about the cash tendered, for every form that takes cash. */
export const cashText = {
  given: 'Cash given',
  exact: 'Exact',
  noChange: 'no change',
  back: (amount: string) => `${amount} back`,
}

/** What each country calls the parts of an address. A country without `state` has no such part. */
export const addressText = {
  street2: 'Address line 2',
  state: 'State or county',
  forms: {
    US: { city: 'City', state: 'State', postalCode: 'ZIP code' },
    GB: { city: 'Town', postalCode: 'Postcode' },
    IE: { city: 'Town', state: 'County', postalCode: 'Eircode' },
    CA: { city: 'City', state: 'Province', postalCode: 'Postal code' },
    AU: { city: 'Suburb', state: 'State', postalCode: 'Postcode' },
    NZ: { city: 'Town or city', postalCode: 'Postcode' },
  },
}
