import { useState } from 'react'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import type { DeniedAction } from '../../../contract/rest.gen.ts'
import { formatToolName } from '../formatTool.ts'
import { RecheckButton } from '../permissions/RecheckButton.tsx'

interface Props {
  readonly denials: readonly DeniedAction[]
  readonly onClose: () => void
}

/** Explains why actions are disabled. Actions that need the same commands are listed together. */
export function PrivilegesDialog({ denials: initialDenials, onClose }: Props) {
  const [denials, setDenials] = useState(initialDenials)
  const groups = new Map<string, { readonly denial: DeniedAction; readonly names: string[] }>()
  for (const denial of denials) {
    const key = denial.commands.join('\n') || denial.reason
    const group = groups.get(key) ?? { denial, names: [] }
    group.names.push(formatToolName(denial.tool))
    groups.set(key, group)
  }
  return (
    <TitledDialog title="Missing privileges" wide onClose={onClose}>
      <div className="stack">
        <p>To enable an action, run its commands as root on a Proxmox node.</p>
        {[...groups].map(([key, { denial, names }]) => (
          <div key={key}>
            <strong>{names.join(', ')}</strong>
            <p>{denial.reason}</p>
            <CommandSnippet commands={denial.commands} />
          </div>
        ))}
        <RecheckButton
          denials={denials}
          onChecked={(remaining) => (remaining.length === 0 ? onClose() : setDenials(remaining))}
        />
      </div>
    </TitledDialog>
  )
}
