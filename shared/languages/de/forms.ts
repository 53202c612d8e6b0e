import type { Catalogue } from '..'

export const approvalText: Catalogue['approvalText'] = {
  by: 'Aufsicht',
  pin: 'PIN',
  missing: { pin: 'Geben Sie vier bis acht Ziffern ein.', reason: 'Nennen Sie kurz den Grund.' },
  alone: 'Niemand ist da',
  why: 'Warum Sie allein weitermachen',
  aloneHint: 'Die Leitung zeichnet es nachträglich ab.',
  ofDemo: pin => `In der Demonstration lautet die PIN ${pin}.`,
  nobody:
    'Niemand, der das freigeben könnte, hat eine PIN. Die Leitung meldet sich an und legt sie unter „Ihre PIN“ fest.',
}

export const cashText: Catalogue['cashText'] = {
  given: 'Gegeben',
  exact: 'Passend',
  noChange: 'genau',
  back: amount => `${amount} zur.`,
}

export const addressText: Catalogue['addressText'] = {
  street2: 'Adresszusatz',
  state: 'Bundesland',
  forms: {
    US: { city: 'Ort', state: 'Bundesstaat', postalCode: 'PLZ' },
    GB: { city: 'Ort', postalCode: 'PLZ' },
    IE: { city: 'Ort', state: 'Grafschaft', postalCode: 'PLZ' },
    CA: { city: 'Ort', state: 'Provinz', postalCode: 'PLZ' },
    AU: { city: 'Ort', state: 'Bundesstaat', postalCode: 'PLZ' },
    NZ: { city: 'Ort', postalCode: 'PLZ' },
  },
}
