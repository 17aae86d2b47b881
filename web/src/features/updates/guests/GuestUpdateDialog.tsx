import { Link } from '@tanstack/react-router'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import { scopedPath } from '../../../lib/routing/paths.ts'
import { UpgradeOptions } from '../../actions/dialogs/UpgradeOptions.tsx'
import { getUpgradeArgs } from '../../actions/dialogs/upgradeArgs.ts'
import { ActionForm } from '../../actions/form/ActionForm.tsx'
import { type FormModel, useFormModel } from '../../actions/form/FormModel.ts'
import { CheckboxInput, NumberInput, TextInput } from '../../actions/form/inputs.tsx'
import { formatGuest } from '../../actions/resourceActions.ts'
import { useClusterStore } from '../../clusters/store.ts'

/** An item of the Apps page fits. */
interface App {
  readonly name: string
  readonly kind: 'docker' | 'podman' | 'systemd' | 'openrc' | 'script'
  readonly title?: string
}

interface Props {
  readonly cluster: string
  readonly name: string
  /** Updates only this guest, instead of offering a choice. */
  readonly guest?: GuestView
  /** Updates only this app of `guest`. A service is updated with the guest's packages. */
  readonly app?: App | undefined
  readonly onClose: () => void
}

const selectField = (vmid: number) => `select ${vmid}`

function getScopeArgs(form: FormModel, app: App | undefined) {
  if (app?.kind === 'script') {
    return { app: app.name, packages: false, community_script: true }
  }
  if (app?.kind === 'docker' || app?.kind === 'podman') {
    return { app: app.name, packages: false, compose: form.flag('compose') }
  }
  return {
    packages: form.flag('packages'),
    compose: form.flag('compose'),
    community_script: form.flag('community_script'),
  }
}

function getLabels({ name, guest, app }: Props) {
  if (!guest) {
    return { title: `Update guests in ${name}`, submitLabel: 'Update guests' }
  }
  return app
    ? { title: `Update ${app.title ?? app.name} in ${formatGuest(guest)}`, submitLabel: 'Update app' }
    : { title: `Update ${formatGuest(guest)}`, submitLabel: 'Update guest' }
}

function ScopeFields({ app }: { readonly app: App | undefined }) {
  if (app) {
    const isContainer = app.kind === 'docker' || app.kind === 'podman'
    return isContainer && <CheckboxInput name="compose" label="Update all services of its Compose project" />
  }
  return (
    <>
      <CheckboxInput name="packages" label="Update packages" />
      <CheckboxInput name="compose" label="Update Compose services" />
      <CheckboxInput name="community_script" label="Run the community script's update" />
    </>
  )
}

export function GuestUpdateDialog(props: Props) {
  const { cluster, guest: onlyGuest, app, onClose } = props
  const form = useFormModel({
    filter: '',
    packages: true,
    backup_fallback: true,
    reboot: true,
    rollback: true,
    stop_at_failure: true,
    check_timeout_s: '180',
  })
  const allGuests = useClusterStore(({ clusters }) => clusters[cluster]?.guests)
  const guests = [...(allGuests?.values() ?? [])]
    .filter(({ missing, template }) => !missing && !template)
    .sort((a, b) => a.vmid - b.vmid)
  const selected = guests.filter(({ vmid }) => vmid === onlyGuest?.vmid || form.flag(selectField(vmid)))
  const filter = form.raw('filter').trim().toLowerCase()
  const listed = guests.filter(
    (guest) =>
      selected.includes(guest) ||
      (guest.status === 'running' &&
        [guest.name, guest.vmid, ...guest.tags].join(' ').toLowerCase().includes(filter)),
  )
  if (selected.length === 0) {
    form.prompts.push('Select at least one guest.')
  }
  const vmids = selected.map(({ vmid }) => vmid)
  const scope = getScopeArgs(form, app)
  const args = {
    selector: { names: vmids },
    ...scope,
    ...(scope.packages && getUpgradeArgs(form)),
    backup_fallback: form.flag('backup_fallback'),
    reboot: form.flag('reboot'),
    rollback: form.flag('rollback'),
    stop_at_failure: form.flag('stop_at_failure'),
    check_timeout_s: form.integer('check_timeout_s', 30, 1800),
    cluster,
  }
  const query = new URLSearchParams({ new: 'safe_update_guest', args: JSON.stringify(args) })
  const scheduleUrl = `${scopedPath(cluster, 'updates')}/schedules?${query}`
  const { title, submitLabel } = getLabels(props)
  const options = (
    <>
      <ScopeFields app={app} />
      {scope.packages && (
        <>
          <UpgradeOptions />
          <CheckboxInput name="reboot" label="Reboot if required" />
        </>
      )}
      <CheckboxInput name="rollback" label="Roll back if something stops working" />
      <CheckboxInput name="backup_fallback" label="Create a backup if a snapshot is not possible" />
      <NumberInput name="check_timeout_s" label="Time for the services to start (seconds)" />
      {!onlyGuest && (
        <CheckboxInput name="stop_at_failure" label="Skip the remaining guests after a failure" />
      )}
      {selected.length > 0 && (
        <Link className="link" to={scheduleUrl} href={scheduleUrl}>
          Schedule this update…
        </Link>
      )}
    </>
  )
  return (
    <TitledDialog title={title} onClose={onClose}>
      <ActionForm
        form={form}
        request={{ title, tool: 'safe_update_guest', args }}
        submitLabel={submitLabel}
        options={options}
        onClose={onClose}
      >
        {!onlyGuest && (
          <>
            <TextInput name="filter" label="Filter by name, VMID or tag" />
            <fieldset className="action-checkboxes">
              <legend>Guests</legend>
              <div className="action-choices">
                {listed.map((guest) => (
                  <Checkbox
                    key={guest.vmid}
                    label={formatGuest(guest)}
                    checked={selected.includes(guest)}
                    onChange={(checked) => form.set(selectField(guest.vmid), checked)}
                  />
                ))}
              </div>
              {listed.length === 0 && <p className="dim">No running guests match</p>}
            </fieldset>
          </>
        )}
      </ActionForm>
    </TitledDialog>
  )
}
