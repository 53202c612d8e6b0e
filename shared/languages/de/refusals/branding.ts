import type { brandingRefusals } from '../../../branding/refusals'
import type { RefusalTexts } from '../../sentence'

export const brandingSentences: RefusalTexts<typeof brandingRefusals> = {
  PICTURE_UNUSABLE: ({ why }) =>
    ({
      'wrong-type': {
        what: 'Diese Datei ist kein JPEG- oder PNG-Bild.',
        next: 'Wählen Sie eine JPEG- oder PNG-Datei.',
      },
      'too-large': {
        what: 'Dieses Bild ist zu groß.',
        next: 'Speichern Sie eine kleinere Kopie, und wählen Sie diese.',
      },
      damaged: {
        what: 'Dieses Bild ist beschädigt.',
        next: 'Speichern Sie es erneut, oder wählen Sie eine andere Datei.',
      },
    })[why],
}
