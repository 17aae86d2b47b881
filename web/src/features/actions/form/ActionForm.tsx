import { useMutation } from '@tanstack/react-query'
import { type MouseEvent, type ReactNode, useState } from 'react'
import { Form } from '../../../components/forms/Form.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { CauseCode, ShownPlan, ToolCallResponse } from '../../../contract/rest.gen.ts'
import { describeError, type ErrorDescription } from '../../../lib/api/errors.ts'
import { getCause } from '../../../lib/api/http.ts'
import { withoutCommands } from '../../../lib/commands.ts'
import { ActionError } from '../ActionError.tsx'
import { PlanDetails } from '../PlanDetails.tsx'
import { isPermitted } from '../permissions/isPermitted.ts'
import { useActionsBlocked } from '../permissions/useActionsBlocked.ts'
import { useDenial } from '../permissions/useDeniedActions.ts'
import { submitToolCall } from '../runs/runTool.ts'
import { SshSetupButton } from '../ssh/SshRequired.tsx'
import type { ToolRequest } from '../store.ts'
import { NO_PASSPHRASE, usePassphraseMissing } from '../usePassphraseMissing.ts'
import type { FormModel } from './FormModel.ts'
import { FormContext } from './formContext.ts'
import { usePlan } from './usePlan.ts'
import './action-form.css'

interface Props {
  readonly form: FormModel
  readonly request: ToolRequest
  readonly submitLabel: string
  readonly danger?: boolean
  /** False while the user has yet to type a confirmation. The plan is shown meanwhile. */
  readonly isConfirmed?: boolean
  /** Called when the server has accepted the call, before the dialog closes. */
  readonly onAccepted?: () => void
  readonly onClose: () => void
  /** Called instead of `onClose` once the server has accepted the action. */
  readonly onSubmitted?: () => void
  readonly children: ReactNode
}

interface Refusal extends Pick<ErrorDescription, 'message' | 'commands'> {
  readonly argument: string | null
  readonly cause: CauseCode | null
}

const getArgument = (source: object): string | null =>
  'argument' in source && typeof source.argument === 'string' ? source.argument : null

const getPermittedPlan = (preview: ToolCallResponse | undefined) =>
  preview && isPermitted(preview) ? preview.plan : null

/** A field has no room for a command. */
const toFieldError = (refusal: Refusal | null) =>
  refusal?.argument && refusal.commands.length === 0
    ? { argument: refusal.argument, message: refusal.message }
    : null

const needsPassphrase = (preview: ToolCallResponse | undefined) =>
  preview?.plan?.tier === 'orange' && preview.verdict.startsWith('NEEDS')

function getRefusal(error: Error | null, preview: ToolCallResponse | undefined): Refusal | null {
  if (error) {
    return { ...describeError(error), argument: getArgument(error), cause: getCause(error) }
  }
  if (!preview || isPermitted(preview)) {
    return null
  }
  const commands = preview.commands ?? []
  const message = withoutCommands(
    preview.why ?? 'This action is not allowed. Check the values and try again, or ask an administrator.',
    commands,
  )
  return { message, commands, argument: getArgument(preview), cause: preview.cause ?? null }
}

/**
 * A dialog's fields beside the gate's plan for their values. Submitting confirms that plan, so the button is
 * enabled only while the plan on screen belongs to exactly these values.
 */
export function ActionForm({
  form,
  request,
  submitLabel,
  danger,
  isConfirmed = true,
  onAccepted,
  onClose,
  onSubmitted = onClose,
  children,
}: Props) {
  const blockedReason = useActionsBlocked()
  const denial = useDenial(String(request.args.cluster), request.tool, request.args)
  const obstacle = blockedReason ?? (denial && { message: denial.reason, commands: denial.commands })
  const isPlannable = form.isValid && !obstacle
  const { preview, error, isCurrent, refetch } = usePlan(isPlannable ? request : null)
  const isPassphraseMissing = usePassphraseMissing(needsPassphrase(preview))
  const [errorShownAtField, setErrorShownAtField] = useState(false)
  const submit = useMutation({
    mutationFn: ({ call, plan }: { readonly call: ToolRequest; readonly plan: ToolCallResponse }) =>
      submitToolCall(call, plan.verdict.startsWith('NEEDS') ? { planDigest: plan.seen } : null),
    onSuccess: () => {
      onAccepted?.()
      onSubmitted()
    },
    // The target may have changed, so the user needs to see a new plan before trying again.
    onError: () => void refetch(),
  })

  const isSameCall = JSON.stringify(submit.variables?.call.args) === JSON.stringify(request.args)
  const submitError = isSameCall ? submit.error : null
  const planRefusal = isCurrent ? getRefusal(error, preview) : null
  const refusal = planRefusal ?? getRefusal(submitError, undefined)
  const serverError = toFieldError(refusal)
  const plan = getPermittedPlan(preview)

  return (
    <Form
      submitLabel={submitLabel}
      busyLabel="Sending…"
      busy={submit.isPending}
      canSubmit={isCurrent && plan !== null && !isPassphraseMissing && isConfirmed}
      danger={danger || preview?.destructive}
      onSubmit={() => preview && submit.mutate({ call: request, plan: preview })}
      onCancel={onClose}
    >
      <div className="action-layout">
        <div className="stack">
          <FormContext value={{ form, serverError, setErrorShownAtField }}>{children}</FormContext>
        </div>
        <section className="action-plan stack" aria-label="Plan" aria-busy={isPlannable && !isCurrent}>
          <h3>Plan</h3>
          <ErrorMessage error={obstacle} />
          <ErrorMessage error={isPassphraseMissing && NO_PASSPHRASE} />
          <p className="dim action-plan-status" role="status">
            {obstacle ? null : getStatus(form, isCurrent, errorShownAtField)}
          </p>
          <ShowFieldButton visible={hasFieldError(form, errorShownAtField)} />
          {!errorShownAtField && (
            <DialogError planRefusal={planRefusal} submitError={submitError} onRetry={() => void refetch()} />
          )}
          {plan && <PlanDetails plan={plan} />}
          <SshOffer cluster={String(request.args.cluster)} refusal={refusal} plan={plan} />
          {needsPassphrase(preview) && !isPassphraseMissing && (
            <p>You enter the approval passphrase in the next step.</p>
          )}
        </section>
      </div>
    </Form>
  )
}

interface SshOfferProps {
  readonly cluster: string
  readonly refusal: Refusal | null
  readonly plan: ShownPlan | null | undefined
}

/** Leads to the SSH setup if the refusal or the plan says that it is missing. */
function SshOffer({ cluster, refusal, plan }: SshOfferProps) {
  const isMissing = [refusal, ...(plan?.warningDetails ?? [])].some((item) => item?.cause === 'sshNotSetUp')
  return isMissing && <SshSetupButton cluster={cluster} />
}

interface DialogErrorProps {
  readonly planRefusal: Refusal | null
  readonly submitError: Error | null
  readonly onRetry: () => void
}

/** An error that belongs to no field. */
function DialogError({ planRefusal, submitError, onRetry }: DialogErrorProps) {
  if (!planRefusal) {
    return <ActionError error={submitError} />
  }
  return (
    <>
      <ErrorMessage error={planRefusal} />
      <button type="button" className="btn btn-small" onClick={onRetry}>
        Check again
      </button>
    </>
  )
}

/** In a long dialog, the invalid field can be out of view. */
function ShowFieldButton({ visible }: { readonly visible: boolean }) {
  const focusField = ({ currentTarget }: MouseEvent<HTMLButtonElement>) =>
    currentTarget.form?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
  return visible ? (
    <button type="button" className="btn btn-small" onClick={focusField}>
      Show field
    </button>
  ) : null
}

const hasFieldError = (form: FormModel, errorShownAtField: boolean) =>
  form.errors.size > 0 || errorShownAtField

function getStatus(form: FormModel, isCurrent: boolean, errorShownAtField: boolean): string | null {
  if (hasFieldError(form, errorShownAtField)) {
    return 'Correct the marked field.'
  }
  return form.prompts[0] ?? (isCurrent ? null : 'Checking…')
}
