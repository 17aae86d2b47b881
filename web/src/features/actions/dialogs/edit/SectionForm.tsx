import type { ReactNode } from 'react'
import { ActionForm } from '../../form/ActionForm.tsx'
import type { FormModel } from '../../form/FormModel.ts'
import { formatGuest } from '../../resourceActions.ts'
import type { SectionProps } from './sectionProps.ts'

interface Props {
  readonly section: SectionProps
  readonly form: FormModel
  /** The action's title up to the guest's name, such as "Add a disk to". */
  readonly title: string
  readonly tool: string
  /** Without the guest and the cluster. */
  readonly args: Readonly<Record<string, unknown>>
  readonly submitLabel?: string
  readonly danger?: boolean
  readonly children: ReactNode
}

/** One tool call of the Edit dialog. */
export function SectionForm({ section, title, tool, args, submitLabel = 'Save', ...props }: Props) {
  const { cluster, guest, onClose, onSubmitted } = section
  const request = {
    title: `${title} ${formatGuest(guest)}`,
    tool,
    args: { guest: guest.vmid, ...args, cluster },
  }
  return (
    <ActionForm
      {...props}
      request={request}
      submitLabel={submitLabel}
      onClose={onClose}
      onSubmitted={onSubmitted}
    />
  )
}
