import type { Option } from '../../../../components/forms/OptionList.tsx'
import type { Draft, FormModel } from '../../form/FormModel.ts'
import type { Settings } from '../guestConfig.ts'
import type { GuestFormProps } from '../props.ts'

/** The entry of a section's device list that adds a device. */
export const NEW_DEVICE = 'new'

export const NO_CHANGE_PROMPT = 'Change a setting to see the plan.'

export type DeviceOption = Option<string>

export interface SectionProps extends GuestFormProps {
  readonly settings: Settings
  /** The selected configuration key or `NEW_DEVICE`. Empty in a section without a device list. */
  readonly device: string
  readonly draft: Draft
  /** False once the user has changed the section, so that a field does not take the focus from the tabs. */
  readonly isFirstView: boolean
  readonly onSubmitted: () => void
}

/** Reads only the edited fields, and prompts for an edit if there is none. */
export function readEdited(form: FormModel, readers: Record<string, () => unknown>): Record<string, unknown> {
  const edited = Object.entries(readers).filter(([name]) => form.isChanged(name))
  if (edited.length === 0) {
    form.prompts.push(NO_CHANGE_PROMPT)
  }
  return Object.fromEntries(edited.map(([name, read]) => [name, read()]))
}

export const flagReaders = (form: FormModel, names: readonly string[]) =>
  Object.fromEntries(names.map((name) => [name, () => form.flag(name)]))
