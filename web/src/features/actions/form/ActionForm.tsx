import { type MouseEvent, type ReactNode, useState } from 'react'
import { Form } from '../../../components/forms/Form.tsx'
import { Details } from '../../../components/layout/Details.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { CauseCode, ShownPlan, ToolCallResponse } from '../../../contract/rest.gen.ts'
import { describeError, type ErrorDescription } from '../../../lib/api/errors.ts'
import { getCause } from '../../../lib/api/http.ts'
import { withoutCommands } from '../../../lib/commands.ts'
import { ActionError } from '../ActionError.tsx'
import { ConfirmationFields } from '../confirmation/ConfirmationFields.tsx'
import { readPlannedCall } from '../confirmation/plannedCall.ts'
import { useConfirmation } from '../confirmation/useConfirmation.ts'
import { PlanDetails } from '../PlanDetails.tsx'
import { isPermitted } from '../permissions/isPermitted.ts'
import { RecheckButton } from '../permissions/RecheckButton.tsx'
import { useActionsBlocked } from '../permissions/useActionsBlocked.ts'
import { useDenial } from '../permissions/useDeniedActions.ts'
import { SshSetupButton } from '../ssh/SshRequired.tsx'
import type { ToolRequest } from '../store.ts'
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
  /** The fields whose defaults suit most users. They are collapsed below the plan. */
  readonly options?: ReactNode
  readonly children?: ReactNode
}

interface Refusal extends Pick<ErrorDescription, 'message' | 'commands'> {
  readonly argument: string | null
  readonly cause: CauseCode | null
}

const getArgument = (source: object): string | null =>
  'argument' in source && typeof source.argument === 'string' ? source.argument : null

/** A field has no room for a command. */
const toFieldError = (refusal: Refusal | null) =>
  refusal?.argument && refusal.commands.length === 0
    ? { argument: refusal.argument, message: refusal.message }
    : null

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
 * A dialog's fields and the gate's plan for their values. Submitting confirms that plan, so the button is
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
  options,
  children,
}: Props) {
  const blockedReason = useActionsBlocked()
  const denial = useDenial(String(request.args.cluster), request.tool, request.args)
  const obstacle = blockedReason ?? (denial && { message: denial.reason, commands: denial.commands })
  const isPlannable = form.isValid && !obstacle
  const { preview, error, isCurrent, refetch } = usePlan(isPlannable ? request : null)
  const [errorShownAtField, setErrorShownAtField] = useState(false)
  const confirmation = useConfirmation({
    request,
    planned: readPlannedCall(preview),
    onAccepted: () => {
      onAccepted?.()
      onSubmitted()
    },
    onRefused: () => void refetch(),
  })

  const { plan, error: submitError } = confirmation
  const planRefusal = isCurrent ? getRefusal(error, preview) : null
  const refusal = planRefusal ?? getRefusal(submitError, undefined)
  const serverError = toFieldError(refusal)
  const isReady = isCurrent && isConfirmed

  return (
    <Form
      submitLabel={submitLabel}
      busyLabel="Sending…"
      busy={confirmation.isPending}
      canSubmit={isReady && confirmation.canSubmit}
      danger={danger || preview?.destructive}
      onSubmit={() => confirmation.submit()}
      onCancel={onClose}
    >
      <div className="action-layout">
        <FormContext value={{ form, serverError, setErrorShownAtField }}>
          <div className="action-fields stack">{children}</div>
          <section className="action-plan stack" aria-label="Plan" aria-busy={isPlannable && !isCurrent}>
            <ErrorMessage error={obstacle} />
            {denial && !blockedReason && <RecheckButton denials={[denial]} />}
            <p className="dim action-plan-status" role="status">
              {obstacle ? null : getStatus(form, isCurrent, errorShownAtField)}
            </p>
            <ShowFieldButton visible={hasFieldError(form, errorShownAtField)} />
            {!errorShownAtField && (
              <DialogError
                planRefusal={planRefusal}
                submitError={submitError}
                onRetry={() => void refetch()}
              />
            )}
            {plan && <PlanDetails plan={plan} expanded={confirmation.isChanged} />}
            {options && <Details title="Options">{options}</Details>}
            <PrivilegeOffer plan={plan} onRetry={() => void refetch()} />
            <SshOffer cluster={String(request.args.cluster)} refusal={refusal} plan={plan} />
            <ConfirmationFields confirmation={confirmation} disabled={!isReady} />
          </section>
        </FormContext>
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
      <CheckAgainButton onClick={onRetry} />
    </>
  )
}

const CheckAgainButton = ({ onClick }: { readonly onClick: () => void }) => (
  <button type="button" className="btn btn-small" onClick={onClick}>
    Check again
  </button>
)

/** A call that needs no approval only gets a warning for a missing privilege. */
function PrivilegeOffer({
  plan,
  onRetry,
}: {
  readonly plan: ShownPlan | null
  readonly onRetry: () => void
}) {
  const isMissing = plan?.warningDetails.some(({ cause }) => cause === 'missingPrivilege')
  return isMissing && <CheckAgainButton onClick={onRetry} />
}

/** In a long dialog, the invalid field can be out of view. */
function ShowFieldButton({ visible }: { readonly visible: boolean }) {
  const focusField = ({ currentTarget }: MouseEvent<HTMLButtonElement>) => {
    const field = currentTarget.form?.querySelector<HTMLElement>('[aria-invalid="true"]')
    field?.closest('details')?.setAttribute('open', '')
    field?.focus()
  }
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
