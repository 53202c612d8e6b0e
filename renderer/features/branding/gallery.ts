import type { GalleryState } from '../../gallery/state'

const path = '/manage/settings/branding'

export const states: Record<string, GalleryState> = {
  'branding/full': { path, shows: ({ brandingText }) => brandingText.remove },
  'branding/empty': {
    path,
    answers: { 'branding.read': {} },
    shows: ({ brandingText }) => brandingText.none,
  },
  'branding/failing': {
    path,
    submits: { field: 'website', text: 'hafen' },
    shows: ({ brandingText }) => brandingText.wrongWebsite,
  },
}
