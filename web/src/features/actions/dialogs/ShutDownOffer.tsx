import { useMutation } from '@tanstack/react-query'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { Notice } from '../../../components/status/Notice.tsx'
import type { ToolCallResponse } from '../../../contract/rest.gen.ts'
import { ActionError } from '../ActionError.tsx'
import { usePlan } from '../form/usePlan.ts'
import { isPermitted } from '../permissions/isPermitted.ts'
import { submitToolCall } from '../runs/runTool.ts'
import type { ToolRequest } from '../store.ts'

interface Props {
  readonly request: ToolRequest
  /** The action that is already running on the guest, such as "Shutting down…". */
  readonly runningAction: string | null
}

/** Shuts a guest down from inside a dialog, which a confirmation dialog would replace. The button confirms the plan. */
export function ShutDownOffer({ request, runningAction }: Props) {
  const { preview, error, isCurrent, refetch } = usePlan(runningAction === null ? request : null)
  const shutDown = useMutation({
    mutationFn: ({ verdict, seen }: ToolCallResponse) =>
      submitToolCall(request, verdict.startsWith('NEEDS') ? { planDigest: seen } : null),
    onError: () => void refetch(),
  })
  const plan = preview && isPermitted(preview) ? preview.plan : null
  return (
    <Notice title="The guest is running" tone="warn" banner>
      <div className="stack">
        {plan && <p>{[plan.summary, ...plan.warningDetails.map(({ text }) => text)].join(' ')}</p>}
        <ErrorMessage error={preview && !plan ? preview.why : null} />
        <ActionError error={error ?? shutDown.error} />
        <div>
          <button
            type="button"
            className="btn"
            disabled={!plan || !isCurrent || shutDown.isPending}
            onClick={() => preview && shutDown.mutate(preview)}
          >
            {runningAction ?? 'Shut down'}
          </button>
        </div>
      </div>
    </Notice>
  )
}
