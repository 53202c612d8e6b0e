import type { brandingRefusals } from '../../../branding/refusals'
import type { RefusalTexts } from '../../sentence'

export const brandingSentences: RefusalTexts<typeof brandingRefusals> = {
  PICTURE_UNUSABLE: ({ why }) =>
    ({
      'wrong-type': { what: 'This file is not a JPEG or PNG picture.', next: 'Choose a JPEG or PNG file.' },
      'too-large': { what: 'This picture is too large.', next: 'Save a smaller copy and choose that.' },
      damaged: { what: 'This picture is damaged.', next: 'Save it again or choose another file.' },
    })[why],
}
