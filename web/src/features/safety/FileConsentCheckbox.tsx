import { useMutation } from '@tanstack/react-query'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'

interface Props {
  /** The model, key or app, for screen readers. */
  readonly subject: string
  readonly checked: boolean
  readonly save: (always: boolean) => Promise<unknown>
  readonly onSaved: () => void
}

/** Shows, gives and revokes the lasting consent of a hosted model, an API key or an app to read files. */
export function FileConsentCheckbox({ subject, checked, save, onSaved }: Props) {
  const change = useMutation({ mutationFn: (always: boolean) => save(always), onSuccess: () => onSaved() })
  return (
    <div className="row-description">
      <Checkbox
        label={
          <>
            Always allow reading files <span className="sr-only">{subject}</span>
          </>
        }
        checked={checked}
        disabled={change.isPending}
        onChange={change.mutate}
      />
      <ErrorMessage error={change.error} />
    </div>
  )
}
