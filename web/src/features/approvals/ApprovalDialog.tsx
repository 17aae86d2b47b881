import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { TextArea } from '../../components/forms/TextArea.tsx'
import { Details } from '../../components/layout/Details.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import type { ApprovalView, DecisionRequest } from '../../contract/rest.gen.ts'
import { ActionError } from '../actions/ActionError.tsx'
import { PassphraseField } from '../actions/confirmation/PassphraseField.tsx'
import { SecretField } from '../actions/confirmation/SecretField.tsx'
import { FileConsentChoice, isFileConsent } from '../actions/FileConsentChoice.tsx'
import { parseArguments } from '../actions/jobs/jobCall.ts'
import { RenewalNotice } from '../actions/PlanChangeNotice.tsx'
import { isLongPlan, PlanDetails } from '../actions/PlanDetails.tsx'
import { submitApprovalDecision } from '../actions/runs/runTool.ts'
import type { ToolRequest } from '../actions/store.ts'
import { PasskeyApproval } from '../auth/second-factors/PasskeyApproval.tsx'
import { formatRequester } from '../safety/formatActor.ts'
import { useGateStore, useKillSwitchActive } from '../safety/store.ts'
import { JobPlanEditor } from '../tools/JobPlanEditor.tsx'
import { ApprovalReason } from './ApprovalReason.tsx'
import { formatApprovalTitle, formatExpiry } from './approvalText.ts'
import { useSecondsLeft } from './useSecondsLeft.ts'

const decisionForms = { approve: ApproveForm, deny: DenyForm, edit: EditForm } as const

type Mode = 'approve' | 'deny' | 'edit'

interface Props {
  readonly approval: ApprovalView
  readonly onClose: () => void
}

/** An edit sends all steps again, and must not store the mask in place of a value that looked like a secret. */
const getExactArguments = ({ plan }: ApprovalView) =>
  plan.arguments.includes('[redacted') ? null : parseArguments(plan.arguments)

/** Shows a pending call's plan and requester, and lets the user approve, deny or edit it. */
export function ApprovalDialog({ approval, onClose }: Props) {
  const [mode, setMode] = useState<Mode>('approve')
  const decide = useMutation({
    mutationFn: (decision: DecisionRequest) => submitApprovalDecision(approval, decision),
  })
  const replan = useMutation({
    mutationFn: (args: ToolRequest['args']) =>
      submitApprovalDecision(approval, { decision: 'approve', args }),
    onMutate: () => decide.reset(),
  })
  const secondsLeft = useSecondsLeft(approval.expiresAt)
  const isDecided = useGateStore(({ pendingApprovals }) =>
    pendingApprovals?.every(({ id }) => id !== approval.id),
  )
  const isClosed = !decide.isPending && (secondsLeft === 0 || isDecided)
  if (isFileConsent(approval)) {
    return (
      <TitledDialog title="Allow reading files?" onClose={onClose}>
        <div className="stack">
          {isClosed ? (
            <ClosedNotice expired={secondsLeft === 0} onClose={onClose} />
          ) : (
            <FileConsentChoice approval={approval} />
          )}
          <Details>
            <p>
              This covers all guests and nodes. Jarvis masks the secrets that it recognizes in a file, but it
              can miss some.
            </p>
            <p className="dim">
              {formatRequester(approval)} · {formatExpiry(secondsLeft)}
            </p>
            <PlanDetails plan={approval.plan} needsPassphrase={false} />
          </Details>
        </div>
      </TitledDialog>
    )
  }
  const DecisionForm = decisionForms[mode]
  const title = formatApprovalTitle(approval)
  return (
    <TitledDialog title={title} onClose={onClose}>
      <div className="stack">
        <p className="dim">
          {formatRequester(approval)} · {formatExpiry(secondsLeft)}
        </p>
        <ApprovalReason approval={approval} />
        <RenewalNotice approval={approval} />
        {approval.plan.steps && !isClosed ? (
          <JobPlanEditor
            plan={approval.plan}
            title={title}
            args={getExactArguments(approval)}
            needsPassphrase={approval.keywordRequired}
            replan={replan}
            disabled={decide.isPending}
          />
        ) : (
          <PlanDetails
            plan={approval.plan}
            title={title}
            needsPassphrase={approval.keywordRequired}
            takesFocus
          />
        )}
        {approval.twoPersons && (
          <p className="dim">Two-person approval: the requester cannot approve this request.</p>
        )}
        <ActionError error={decide.error} />
        {isClosed ? (
          <ClosedNotice expired={secondsLeft === 0} onClose={onClose} />
        ) : (
          <DecisionForm
            approval={approval}
            busy={decide.isPending}
            isPlanning={replan.isPending}
            onDecide={decide.mutate}
            onMode={(next) => {
              decide.reset()
              setMode(next)
            }}
          />
        )}
      </div>
    </TitledDialog>
  )
}

function ClosedNotice({ expired, onClose }: { readonly expired: boolean; readonly onClose: () => void }) {
  const killSwitchActive = useKillSwitchActive()
  const decidedText = killSwitchActive
    ? 'The kill switch denied this request. Nothing was changed.'
    : 'This request is no longer pending.'
  return (
    <>
      <p className="text-warn" role="status">
        {expired ? 'This request expired. Nothing was changed.' : decidedText}
      </p>
      <div className="dialog-actions">
        <button type="button" className="btn" onClick={onClose}>
          Close
        </button>
      </div>
    </>
  )
}

interface DecisionFormProps {
  readonly approval: ApprovalView
  readonly busy: boolean
  /** The plan on screen is about to be replaced. */
  readonly isPlanning: boolean
  readonly onDecide: (decision: DecisionRequest) => void
  readonly onMode: (mode: Mode) => void
}

function ApproveForm({
  approval: { id, seen: planDigest, keywordRequired: needsPassphrase, destructive, plan },
  busy,
  isPlanning,
  onDecide,
  onMode,
}: DecisionFormProps) {
  const [passphrase, setPassphrase] = useState('')
  const [secret, setSecret] = useState('')
  const isJob = Boolean(plan.steps)
  const isDisabled = busy || isPlanning || (Boolean(plan.asksForSecret) && secret === '')
  const approval = { decision: 'approve', seen: planDigest, ...(plan.asksForSecret && { secret }) }
  // Approve comes last, so that it never has the initial focus.
  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault()
        onDecide({ ...approval, ...(needsPassphrase && { keyword: passphrase }) })
        setPassphrase('')
      }}
    >
      {plan.asksForSecret && <SecretField request={plan.asksForSecret} value={secret} onChange={setSecret} />}
      {needsPassphrase && (
        <PassphraseField
          value={passphrase}
          takesFocus={!isLongPlan(plan) && !plan.asksForSecret}
          onChange={setPassphrase}
        />
      )}
      {needsPassphrase && (
        <PasskeyApproval
          approval={{ id, seen: planDigest }}
          disabled={isDisabled}
          onSigned={(passkey) => onDecide({ ...approval, passkey })}
        />
      )}
      <div className="dialog-actions">
        {!isJob && (
          <button type="button" className="btn btn-bare" disabled={busy} onClick={() => onMode('edit')}>
            Edit
          </button>
        )}
        <button type="button" className="btn" disabled={busy} onClick={() => onMode('deny')}>
          Deny…
        </button>
        <button
          type="submit"
          className={destructive ? 'btn btn-danger' : 'btn btn-strong'}
          disabled={isDisabled || (needsPassphrase && passphrase === '')}
        >
          {busy ? 'Approving…' : 'Approve'}
        </button>
      </div>
    </form>
  )
}

function DenyForm({ busy, onDecide, onMode }: DecisionFormProps) {
  const [reason, setReason] = useState('')
  return (
    <Form
      submitLabel="Deny request"
      busyLabel="Denying…"
      busy={busy}
      onBack={() => onMode('approve')}
      onSubmit={() => onDecide({ decision: 'deny', ...(reason.trim() && { reason: reason.trim() }) })}
    >
      <Field
        label="Reason (optional)"
        autoFocus
        maxLength={500}
        value={reason}
        onChange={(event) => setReason(event.target.value)}
        hint="The requester sees this reason."
      />
    </Form>
  )
}

function EditForm({ approval, busy, onDecide, onMode }: DecisionFormProps) {
  const [json, setJson] = useState(approval.plan.arguments)
  const args = parseArguments(json)
  return (
    <Form
      submitLabel="Review new plan"
      busyLabel="Planning…"
      busy={busy}
      canSubmit={args !== null}
      onBack={() => onMode('approve')}
      onSubmit={() => args && onDecide({ decision: 'approve', args })}
    >
      <TextArea
        label="Arguments (JSON)"
        className="mono"
        rows={5}
        spellCheck={false}
        value={json}
        onChange={(event) => setJson(event.target.value)}
        hint="The edited request gets a new plan and needs a new approval."
        error={args === null ? 'Enter a JSON object.' : null}
      />
    </Form>
  )
}
