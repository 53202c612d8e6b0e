import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import { onceSwitchedOn, type SettingsService } from '../settings'
import { createBranding } from './service'

export { type Picture, pictureUrl, readPicture } from './read-picture'
export { bringingPicture, hashOf, pictureWrites } from './store'

/** The venue's logo, contact details and legal texts, and its productions' pictures. */
export const brandingCapability = capability({
  alsoIn: ['training'],
  start: (terminal: Terminal & { settings: SettingsService }) => ({ branding: createBranding(terminal) }),
  backgroundJobs: ({ branding }) => [branding.deleteOldPictures],
  routes: ({ branding, settings }): Routes<'branding'> => ({
    branding: {
      read: branding.read,
      picture: branding.picture,
      setTexts: onceSwitchedOn(settings, branding.setTexts, 'entries'),
      setLogo: onceSwitchedOn(settings, branding.setLogo, 'entries'),
      setPicture: onceSwitchedOn(settings, branding.setPicture, 'entries'),
    },
  }),
})
