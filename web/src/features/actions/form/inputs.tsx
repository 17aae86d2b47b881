import type { ComponentProps } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { type Option, OptionList } from '../../../components/forms/OptionList.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { TextArea } from '../../../components/forms/TextArea.tsx'
import { useField } from './formContext.ts'

type Named<Props> = Omit<Props, 'name' | 'value' | 'checked' | 'onChange' | 'error'> & {
  readonly name: string
}

export function TextInput({ name, ...props }: Named<ComponentProps<typeof Field>>) {
  const { form, error } = useField(name)
  return (
    <Field
      autoComplete="off"
      autoCapitalize="none"
      spellCheck={false}
      {...props}
      value={form.raw(name)}
      error={error}
      onChange={(event) => form.set(name, event.target.value)}
    />
  )
}

/** Selects its content on focus, so that typing replaces the number. */
export function NumberInput(props: Named<ComponentProps<typeof Field>>) {
  return <TextInput inputMode="decimal" onFocus={(event) => event.target.select()} {...props} />
}

export function TextAreaInput({ name, ...props }: Named<ComponentProps<typeof TextArea>>) {
  const { form, error } = useField(name)
  return (
    <TextArea
      rows={3}
      {...props}
      value={form.raw(name)}
      error={error}
      onChange={(event) => form.set(name, event.target.value)}
    />
  )
}

export function SelectInput({ name, ...props }: Named<ComponentProps<typeof Select>>) {
  const { form, error } = useField(name)
  return (
    <Select {...props} value={form.raw(name)} error={error} onChange={(value) => form.set(name, value)} />
  )
}

export function CheckboxInput({ name, ...props }: Named<ComponentProps<typeof Checkbox>>) {
  const { form } = useField(name)
  return <Checkbox {...props} checked={form.flag(name)} onChange={(checked) => form.set(name, checked)} />
}

interface OptionsInputProps {
  readonly name: string
  readonly label: string
  readonly options: readonly Option<string>[]
}

export function OptionsInput({ name, ...props }: OptionsInputProps) {
  const { form, error } = useField(name)
  return (
    <OptionList {...props} value={form.raw(name)} error={error} onChange={(value) => form.set(name, value)} />
  )
}
