import { type Language, languageNames, languages } from '#shared/base/language'
import { Select, type SelectProps } from './select'
import { languagesText } from './text'
import { chooseForComputer, language } from './text/language'

const options = languages.map(value => ({ value, label: languageNames[value] }))

export function LanguageSelect(props: Omit<SelectProps<Language>, 'options'>) {
  return <Select {...props} options={options} />
}

/** The selector for this computer's language, shown in the corner of signed-out screens. */
export function ComputerLanguage() {
  return (
    <div className="absolute top-3 right-3">
      <LanguageSelect
        label={languagesText.own}
        labelShown={false}
        size="small"
        value={language}
        onValue={chooseForComputer}
      />
    </div>
  )
}
