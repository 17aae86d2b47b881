import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import {
  describeChangedFields,
  EditConflict,
  type FieldLabels,
  formatFieldPath,
  isEqual,
  listChanges,
  rebase,
} from '../lib/api/editConflict.ts'
import { ApiError } from '../lib/api/http.ts'
import { UNSAVED_VERSION } from '../lib/api/versions.ts'

interface Options<Stored, Values, Action> {
  /** The setting with its version, usually from a query. */
  readonly stored: Stored
  readonly toValues: (stored: Stored) => Values
  /**
   * Sends the values with the version of `loaded`, and takes the rest of the request from `loaded`. A form that stays
   * open returns the saved setting, which includes the changes that the server has merged.
   */
  readonly save: (values: Values, loaded: Stored, action: Action) => Promise<NoInfer<Stored>> | Promise<void>
  /** Loads the setting again after a conflict. Returns undefined if it no longer exists. */
  readonly reload: (currentVersion: number) => Promise<NoInfer<Stored> | undefined>
  readonly onSaved?: () => unknown
  readonly labels?: FieldLabels
  /** The values that "Save anyway" sends even if they are unedited, such as the address of an entered secret. */
  readonly keep?: (values: Values) => Partial<NoInfer<Values>>
  readonly isRemoval?: boolean
}

interface Draft<Stored, Values> {
  readonly loaded: Stored
  readonly values: Values
}

interface State<Stored, Values> extends Draft<Stored, Values> {
  /** Set if the draft is the unedited result of a save. It is shown until the query has something newer than this. */
  readonly outdated?: Stored
}

interface Conflict<Stored, Action> {
  readonly changedFields: readonly string[]
  readonly isDeleted: boolean
  readonly latest: Stored | undefined
  readonly action: Action
}

/**
 * The state of a form that edits a stored setting. The form follows `stored` until the first edit. From then on it keeps
 * the input and the version that it has loaded, so that the server can merge the save or refuse it.
 */
export function useSettingsForm<Stored, Values extends object, Action = void>(
  options: Options<Stored, Values, Action>,
) {
  const { stored, toValues, labels = {} } = options
  const [state, setState] = useState<State<Stored, Values> | null>(null)
  const [conflict, setConflict] = useState<Conflict<Stored, Action> | null>(null)

  const toDraft = (current: typeof state): Draft<Stored, Values> =>
    current && (current.outdated === undefined || current.outdated === stored)
      ? { loaded: current.loaded, values: current.values }
      : { loaded: stored, values: toValues(stored) }
  const { loaded, values } = toDraft(state)

  function continueFrom(saved: Stored | undefined, sent: Values) {
    setState((current) => {
      const wasEditedMeanwhile = current && current.outdated === undefined && !isEqual(current.values, sent)
      if (saved === undefined) {
        return wasEditedMeanwhile ? current : null
      }
      return wasEditedMeanwhile
        ? { loaded: saved, values: rebase(sent, current.values, toValues(saved)) }
        : { loaded: saved, values: toValues(saved), outdated: stored }
    })
  }

  const mutation = useMutation({
    mutationFn: async (request: Draft<Stored, Values> & { readonly action: Action }) =>
      (await options.save(request.values, request.loaded, request.action)) as Stored | undefined,
    onSuccess: async (saved, request) => {
      await options.onSaved?.()
      continueFrom(saved, request.values)
    },
    onError: async (error, { action }) => {
      if (!(error instanceof ApiError) || error.code !== 'EDIT_CONFLICT') {
        return
      }
      const { changedFields, currentVersion } = error
      // If this fails, the form shows the server's message, and the user can save again.
      await options.reload(currentVersion).then(
        (latest) =>
          setConflict({ changedFields, isDeleted: currentVersion === UNSAVED_VERSION, latest, action }),
        () => {},
      )
    },
  })

  function send(draft: Draft<Stored, Values>, action: Action) {
    setConflict(null)
    mutation.mutate({ ...draft, action })
  }

  /** Sending the same request with the current version would also revert the changes that are not in conflict. */
  function saveOver(latest: Stored, { isDeleted, action }: Conflict<Stored, Action>) {
    const rebased = isDeleted ? values : rebase(toValues(loaded), values, toValues(latest))
    const draft = { loaded: latest, values: { ...rebased, ...options.keep?.(values) } }
    setState((current) => (current && current.outdated === undefined ? draft : null))
    send(draft, action)
  }

  function describeConflict(current: Conflict<Stored, Action>): EditConflict {
    const { latest } = current
    const isDeleted = current.isDeleted || latest === undefined
    const fields = [...new Set(current.changedFields.map((path) => formatFieldPath(path, labels)))].filter(
      Boolean,
    )
    const changes = isDeleted ? [] : listChanges(toValues(loaded), toValues(latest))
    const [outcome, label] = options.isRemoval ? ['removed', 'Remove anyway'] : ['saved', 'Save anyway']
    return new EditConflict({
      message: `Not ${outcome}, because ${isDeleted ? 'this item was deleted elsewhere' : describeChangedFields(fields)}.`,
      fields,
      savedValues: changes.map(([path, value]) => [formatFieldPath(path, labels), value]),
      override: latest === undefined ? null : { label, run: () => saveOver(latest, current) },
    })
  }

  const isChanged = !isEqual(values, toValues(loaded))
  return {
    loaded,
    values,
    isChanged,
    isSaving: mutation.isPending,
    /** The last save has succeeded, and nothing was edited since. */
    isSaved: mutation.isSuccess && !isChanged,
    error: conflict && mutation.isError ? describeConflict(conflict) : mutation.error,
    update: (change: Partial<Values>) =>
      setState((current) => {
        const draft = toDraft(current)
        return { loaded: draft.loaded, values: { ...draft.values, ...change } }
      }),
    submit: (action: Action) => send({ loaded, values }, action),
    clearError: mutation.reset,
  }
}

const NO_VALUES = {}

/** Like `useSettingsForm`, for a switch or button that saves at once. */
export const useSettingsChange = <Stored, Action = void>({
  save,
  ...options
}: Omit<Options<Stored, object, Action>, 'toValues' | 'save' | 'keep'> & {
  readonly save: (loaded: Stored, action: Action) => Promise<NoInfer<Stored>> | Promise<void>
}) =>
  useSettingsForm<Stored, object, Action>({
    ...options,
    toValues: () => NO_VALUES,
    save: (_, loaded, action) => save(loaded, action),
  })
