import { Field } from '../../../components/forms/Field.tsx'

interface Props {
  readonly value: string
  readonly takesFocus: boolean
  readonly onChange: (value: string) => void
}

/** Scrolling to the field would skip a long command. */
const focusWithoutScrolling = (input: HTMLInputElement | null) => input?.focus({ preventScroll: true })

export function PassphraseField({ value, takesFocus, onChange }: Props) {
  return (
    <Field
      ref={takesFocus ? focusWithoutScrolling : null}
      label="Approval passphrase"
      type="password"
      autoComplete="off"
      value={value}
      onChange={(event) => onChange(event.target.value)}
    />
  )
}
