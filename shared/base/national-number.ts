/** No country code is a prefix of another, so a code's first digits determine whether it has one, two or three digits. */
const countryCode = /^(?:\+|00)(?:[17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|\d{3})/

/** The digits of a telephone number without the country code or leading zero: `+49 30 55501` becomes `3055501`. */
export const nationalNumber = (phone: string): string =>
  phone
    .replace(/[^\d+]/g, '')
    .replace(countryCode, '')
    .replace(/^0+|\+/g, '')
