/* Values stored in a customer's own browser and shared by all its tabs. The foyer kiosk is shared, so it stores nothing. */

type PhoneStorageKey = 'visit' | 'codes' | 'language'

export const recall = (name: PhoneStorageKey): string | undefined =>
  localStorage.getItem(`ticketcd.guest.${name}`) ?? undefined

export const remember = (name: PhoneStorageKey, text: string): void =>
  localStorage.setItem(`ticketcd.guest.${name}`, text)
