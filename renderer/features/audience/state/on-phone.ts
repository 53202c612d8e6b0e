/* What a guest's own browser keeps for all its tabs. The foyer's screen is not theirs, and keeps nothing. */

type PhoneStorageKey = 'visit' | 'codes' | 'language'

export const recall = (name: PhoneStorageKey): string | undefined =>
  localStorage.getItem(`ticketcd.guest.${name}`) ?? undefined

export const remember = (name: PhoneStorageKey, text: string): void =>
  localStorage.setItem(`ticketcd.guest.${name}`, text)
