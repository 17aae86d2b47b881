import { useMutation, useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import type { ApprovalView } from '../../../contract/rest.gen.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { signApproval } from '../../auth/second-factors/PasskeyApproval.tsx'
import { getPassphraseStatus } from '../../safety/api.ts'
import { approveOwnRequest, submitToolCall } from '../runs/runTool.ts'
import { withdrawOwnRequest } from '../runs/withdrawOwnRequest.tsx'
import type { PlannedCall, ToolRequest } from '../store.ts'
import { matchesApproval } from './plannedCall.ts'

type Factor = 'passphrase' | 'passkey'

interface Options {
  readonly request: ToolRequest
  /** The dry run on screen, or null. */
  readonly planned: PlannedCall | null
  readonly onAccepted: () => void
  /** The target may have changed, so the user needs to see a new plan before trying again. */
  readonly onRefused: () => void
}

/** An approval request that waits for another attempt. */
interface HeldRequest {
  readonly approval: ApprovalView
  /** Its plan is not the one that the user has confirmed. */
  readonly isChanged: boolean
}

const isFactorError = (error: unknown) => describeError(error).code === 'NEEDS_FACTOR'

/**
 * Submits a dialog's call and, if the gate asks for it, approves it in the same step. An approval whose plan differs
 * from the one on screen is shown instead, and needs another click. Editing or closing the dialog withdraws it.
 */
export function useConfirmation({ request, planned, onAccepted, onRefused }: Options) {
  const call = JSON.stringify([request.tool, request.args])
  const [passphrase, setPassphrase] = useState('')
  const [secret, setSecret] = useState('')
  const [held, setHeld] = useState<HeldRequest | null>(null)
  const heldId = useRef<string | null>(null)
  const callOnScreen = useRef<string | null>(null)
  useEffect(() => {
    callOnScreen.current = call
    return () => {
      callOnScreen.current = null
      setHeld(null)
      if (heldId.current !== null) {
        withdrawOwnRequest(heldId.current)
        heldId.current = null
      }
    }
  }, [call])

  const shown: PlannedCall | null =
    held && planned
      ? { ...planned, plan: held.approval.plan, needsPassphrase: held.approval.keywordRequired }
      : planned
  const needsPassphrase = shown?.needsPassphrase === true
  // A dry run assumes that a passphrase is set, but the gate refuses the real call without one.
  const status = useQuery({
    queryKey: ['passphrase'],
    queryFn: getPassphraseStatus,
    enabled: needsPassphrase,
    staleTime: 0,
  })
  const isPassphraseMissing = needsPassphrase && status.data?.set === false
  const asksForPassphrase = needsPassphrase && !isPassphraseMissing && !shown?.needsSecondUser
  const secretRequest = (!shown?.needsSecondUser && shown?.plan.asksForSecret) || null
  const lacksInput = (asksForPassphrase && passphrase === '') || (secretRequest !== null && secret === '')

  const hold = (approval: ApprovalView, isChanged: boolean) => {
    if (callOnScreen.current === call) {
      heldId.current = approval.id
      setHeld({ approval, isChanged })
    } else {
      withdrawOwnRequest(approval.id)
    }
  }

  const approve = async (approval: ApprovalView, factor: Factor): Promise<boolean> => {
    heldId.current = null
    try {
      const typed = approval.keywordRequired ? { keyword: passphrase } : {}
      const proof = factor === 'passkey' ? { passkey: await signApproval(approval) } : typed
      if (callOnScreen.current !== call) {
        withdrawOwnRequest(approval.id)
        return false
      }
      await approveOwnRequest(request, approval, { ...proof, ...(approval.plan.asksForSecret && { secret }) })
      return true
    } catch (error) {
      if (isFactorError(error)) {
        setPassphrase('')
        hold(approval, false)
      } else {
        setHeld(null)
        withdrawOwnRequest(approval.id)
      }
      throw error
    }
  }

  const submit = useMutation({
    mutationFn: async ({ factor, seen }: { call: string; factor: Factor; seen: PlannedCall }) => {
      const approval =
        held?.approval ??
        (await submitToolCall(request, seen.isAllowed ? null : { planDigest: seen.planDigest }))
      if (!approval) {
        return true
      }
      if (!held && !matchesApproval(seen, approval)) {
        hold(approval, true)
        return false
      }
      return approve(approval, factor)
    },
    onSuccess: (isAccepted) => {
      if (isAccepted) {
        setPassphrase('')
        setSecret('')
        setHeld(null)
        onAccepted()
      }
    },
    onError: (error) => {
      if (!isFactorError(error)) {
        onRefused()
        if (needsPassphrase) {
          void status.refetch()
        }
      }
    },
  })

  const error = submit.variables?.call === call ? submit.error : null
  return {
    /** The plan to show, which is the one that a click confirms. */
    plan: shown?.plan ?? null,
    isChanged: held?.isChanged === true,
    needsPassphrase,
    needsSecondUser: shown?.needsSecondUser === true,
    isPassphraseMissing,
    asksForPassphrase,
    passphrase,
    setPassphrase,
    secretRequest,
    secret,
    setSecret,
    canSubmit: shown !== null && !isPassphraseMissing && !lacksInput,
    isPending: submit.isPending,
    error: isFactorError(error) ? null : error,
    passphraseError: isFactorError(error) ? error : null,
    submit: (factor: Factor = 'passphrase') => {
      if (shown) {
        submit.mutate({ call, factor, seen: shown })
      }
    },
  }
}

export type ConfirmationModel = ReturnType<typeof useConfirmation>
