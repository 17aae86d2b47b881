import type { TokenExtra } from '../../../contract/rest.gen.ts'
import { SegmentedControl } from '../../../components/SegmentedControl.tsx'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import type { UpdateDraft, ConnectionDraft } from './connectionDraft.ts'

interface Props {
  readonly draft: ConnectionDraft
  readonly change: UpdateDraft
  readonly disabled: boolean
}

function Extras({ all, draft, change, disabled }: Props & { readonly all: readonly TokenExtra[] }) {
  const toggle = (id: string, checked: boolean) =>
    change({ extras: checked ? [...draft.extras, id] : draft.extras.filter((other) => other !== id) })
  return (
    <details className="token-extras">
      <summary>Optional extras</summary>
      {all.map(({ id, title, risk }) => (
        <label key={id} className="tick">
          <input
            type="checkbox"
            checked={draft.extras.includes(id)}
            disabled={disabled}
            onChange={(event) => toggle(id, event.target.checked)}
          />
          <span>
            {title} <small>Risk: {risk}</small>
          </span>
        </label>
      ))}
    </details>
  )
}

/** The choice of access level, and the one block of commands that creates its token. */
export function TokenCommands({ draft, change, disabled }: Props) {
  if (!draft.probe) {
    return null
  }
  const { version, tokenSetup } = draft.probe
  const { profiles } = tokenSetup
  const majorVersion = tokenSetup.majorVersion ?? draft.majorVersion
  const levels = profiles.filter((each) => each.majorVersion === profiles[0]?.majorVersion)
  const profile = profiles.find((each) => each.majorVersion === majorVersion && each.access === draft.access)
  const extras = profile?.extras.filter(({ id }) => draft.extras.includes(id)) ?? []
  const commands = [profile, ...extras].flatMap((part) => part?.commands ?? [])
  return (
    <>
      <fieldset className="pick" disabled={disabled}>
        <legend>What may Jarvis do in this cluster?</legend>
        {levels.map(({ access, title, description }) => (
          <label key={access}>
            <input
              type="radio"
              name="access"
              checked={draft.access === access}
              onChange={() => change({ access })}
            />
            <b>{title}</b>
            <span>{description}</span>
          </label>
        ))}
      </fieldset>
      {tokenSetup.majorVersion === null && (
        <>
          <p>
            The Proxmox VE version could not be detected. Run <code>pveversion</code> on the node and choose
            the version to see the commands.
          </p>
          <SegmentedControl
            label="Proxmox VE version"
            options={[...new Set(profiles.map((each) => String(each.majorVersion)))]}
            value={String(majorVersion)}
            onChange={(choice) => change({ majorVersion: Number(choice) })}
          />
        </>
      )}
      {profile && (
        <>
          <Extras all={profile.extras} draft={draft} change={change} disabled={disabled} />
          {draft.access === 'monitor' && extras.length > 0 && (
            <p>
              <StatusIcon shape="triangle" tone="warn" /> With these extras, the token is no longer read-only.
            </p>
          )}
          <p>Run these commands as root on the node. They are for Proxmox VE {version ?? majorVersion}.</p>
          <CommandSnippet key={commands.join()} lines={commands} />
        </>
      )}
    </>
  )
}
