import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import type { NewOAuthClient } from '../../../contract/rest.gen.ts'
import { addClient } from '../api.ts'

const HOME_ASSISTANT_REDIRECT_URI = 'https://my.home-assistant.io/redirect/oauth'

interface Props {
  readonly onAdded: () => void
  readonly onClose: () => void
}

export function AddClientDialog({ onAdded, onClose }: Props) {
  const [name, setName] = useState('')
  const [redirectUris, setRedirectUris] = useState('')
  const [requirePkce, setRequirePkce] = useState(true)
  const addition = useMutation({
    mutationFn: () => addClient({ name, redirectUris: redirectUris.trim().split(/\s+/), requirePkce }),
    onSuccess: () => onAdded(),
  })
  const fillInHomeAssistant = () => {
    setName('Home Assistant')
    setRedirectUris(HOME_ASSISTANT_REDIRECT_URI)
    setRequirePkce(false)
  }
  return (
    <TitledDialog
      title="Add OAuth client"
      dismissible={!addition.isPending && !addition.isSuccess}
      onClose={onClose}
    >
      {addition.isSuccess ? (
        <Credentials added={addition.data} onDone={onClose} />
      ) : (
        <Form
          submitLabel="Add client"
          busyLabel="Adding…"
          busy={addition.isPending}
          error={addition.error}
          onSubmit={() => addition.mutate()}
          onCancel={onClose}
        >
          <div className="inline">
            <button type="button" className="btn btn-small" onClick={fillInHomeAssistant}>
              Use Home Assistant’s settings
            </button>
          </div>
          <Field
            label="Name"
            value={name}
            onChange={(event) => setName(event.target.value)}
            maxLength={100}
            autoComplete="off"
            required
          />
          <Field
            label="Redirect URIs"
            hint="Exactly as the app sends them. Separate several with spaces."
            value={redirectUris}
            onChange={(event) => setRedirectUris(event.target.value)}
            autoComplete="off"
            autoCapitalize="none"
            spellCheck={false}
            required
          />
          <Checkbox
            label="Require PKCE"
            hint="Protects against stolen authorization codes. Turn it off only if the app does not support it."
            checked={requirePkce}
            onChange={setRequirePkce}
          />
        </Form>
      )}
    </TitledDialog>
  )
}

const Credentials = ({ added, onDone }: { added: NewOAuthClient; onDone: () => void }) => (
  <div className="form" role="status">
    <p>Copy the secret now: the server stores only its hash and cannot show it again.</p>
    <b>Client ID</b>
    <CommandSnippet commands={[added.client.id]} />
    <b>Client secret</b>
    <CommandSnippet commands={[added.secret]} />
    <div className="dialog-actions">
      <button type="button" className="btn" onClick={onDone}>
        Done
      </button>
    </div>
  </div>
)
