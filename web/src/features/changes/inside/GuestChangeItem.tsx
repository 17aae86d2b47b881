import { useState } from 'react'
import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { GuestChange, GuestChangeState } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { UNDO_CHANGE_TOOL } from '../../actions/guestChangeTools.ts'
import { PlanBlocks } from '../../actions/PlanBlocks.tsx'
import { useActionsBlocked } from '../../actions/permissions/useActionsBlocked.ts'
import { runTool } from '../../actions/runs/runTool.ts'
import { RUN_RESULTS } from '../../safety/runResults.ts'
import { isRunning, useChangeDetails } from './api.ts'
import { ChangeOutput } from './ChangeOutput.tsx'
import { GeneratedPasswords } from './GeneratedPasswords.tsx'

type StateDisplay = readonly [label: string, tone: BadgeTone]

const STATES: Readonly<Record<GuestChangeState, StateDisplay>> = {
  running: ['Running', 'info'],
  verified: ['Verified', 'ok'],
  notVerified: ['Not verified', 'warn'],
  unchanged: ['Not applied', 'bad'],
  restored: ['Failed, files restored', 'warn'],
  failed: ['Failed', 'bad'],
  interrupted: ['Interrupted', 'warn'],
  rolledBack: ['Rolled back', 'neutral'],
}

const UNDONE: StateDisplay = [RUN_RESULTS.undone.label, 'neutral']

const undo = ({ cluster, vmid, id, title }: GuestChange) =>
  runTool({
    title: `Undo “${title}”`,
    tool: UNDO_CHANGE_TOOL,
    args: { cluster, guest: vmid, change: id },
    confirmLabel: 'Undo change',
  })

export function GuestChangeItem({ change }: { readonly change: GuestChange }) {
  const { title, state, message, startedAt, requestedBy, approvedBy } = change
  // A change that was seen running stays open when it ends.
  const [isOpen, setOpen] = useState(isRunning(change))
  const blockedReason = useActionsBlocked()
  const [label, tone] = change.undoneBy ? UNDONE : STATES[state]
  return (
    <li>
      <div className="inline">
        <Badge tone={tone}>{label}</Badge>
        <b className="change-title">{title}</b>
        {change.canUndo && (
          <button
            type="button"
            className="btn btn-small"
            disabled={blockedReason !== null}
            title={blockedReason ?? undefined}
            onClick={() => void undo(change)}
          >
            Undo change
          </button>
        )}
      </div>
      <span className="dim">
        {formatTimestamp(startedAt)} · {approvedBy ?? requestedBy}
      </span>
      {state !== 'verified' && <p>{message}</p>}
      <GeneratedPasswords change={change} />
      <details className="details" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>Details</summary>
        {isOpen && <ChangeDetails change={change} />}
      </details>
    </li>
  )
}

function ChangeDetails({ change }: { readonly change: GuestChange }) {
  const { state, message, requestedBy, approvedBy, snapshot } = change
  const facts = [
    ['Result', state === 'verified' && message],
    ['Requested by', requestedBy],
    ['Approved by', approvedBy],
    ['Snapshot', snapshot],
  ] as const
  return (
    <div className="stack">
      <QueryBoundary subject="the change" query={useChangeDetails(change)}>
        {({ blocks, output }) => (
          <>
            <PlanBlocks blocks={blocks} />
            <ChangeOutput text={output} />
          </>
        )}
      </QueryBoundary>
      <DescriptionList rows={facts.filter(([, value]) => value)} />
    </div>
  )
}
