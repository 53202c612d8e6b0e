import type { Catalogue } from '..'

export const signingText: Catalogue['signingText'] = {
  title: 'Signatureinheit dieser Kasse',
  kind: 'Belege und Z-Berichte signiert',
  kinds: {
    none: 'Kein Gerät',
    'stand-in': 'Eine Attrappe',
    'silent-stand-in': 'Eine Attrappe, die ausfällt',
  },
  hints: {
    none: 'Ein zertifiziertes Gerät wird noch nicht unterstützt.',
    'stand-in': 'Zum Ausprobieren. Ihre Signaturen haben keinen rechtlichen Wert.',
    'silent-stand-in': 'Der Verkauf geht weiter, und jeder Beleg nennt den Ausfall.',
  },
}
