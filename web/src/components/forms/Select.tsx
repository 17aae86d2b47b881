import { FieldFrame, type FieldFrameProps } from './FieldFrame.tsx'

export interface SelectOption {
  readonly value: string
  readonly label: string
  readonly disabled?: boolean | undefined
  /** The heading under which the option is listed. */
  readonly group?: string | undefined
}

type OptionInput = SelectOption | readonly [value: string, label: string]

interface Props extends FieldFrameProps {
  readonly value: string
  readonly options: readonly OptionInput[]
  /** Shown while the value is empty. */
  readonly placeholder?: string | undefined
  readonly required?: boolean | undefined
  readonly disabled?: boolean | undefined
  readonly onChange: (value: string) => void
}

const toOption = (input: OptionInput): SelectOption =>
  'value' in input ? input : { value: input[0], label: input[1] }

export function Select({ value, options, placeholder, required, disabled, onChange, ...frame }: Props) {
  const all = options.map(toOption)
  const groups = new Set(all.flatMap(({ group }) => group ?? []))
  const renderOptions = (group: string | undefined) =>
    all
      .filter((option) => option.group === group)
      .map((option) => (
        <option key={option.value} value={option.value} disabled={option.disabled}>
          {option.label}
        </option>
      ))
  return (
    <FieldFrame {...frame}>
      {(control) => (
        <select
          {...control}
          className="field"
          value={value}
          required={required}
          disabled={disabled}
          onChange={(event) => onChange(event.target.value)}
        >
          {placeholder && (
            <option value="" disabled>
              {placeholder}
            </option>
          )}
          {renderOptions(undefined)}
          {[...groups].map((group) => (
            <optgroup key={group} label={group}>
              {renderOptions(group)}
            </optgroup>
          ))}
        </select>
      )}
    </FieldFrame>
  )
}
