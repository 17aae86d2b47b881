import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import type { PowerPlanView, PowerReadiness, UpsStatus } from '../../contract/rest.gen.ts'
import { ActionForm } from '../actions/form/ActionForm.tsx'
import { type FormValues, useFormModel } from '../actions/form/FormModel.ts'
import { CheckboxInput, NumberInput, SelectInput } from '../actions/form/inputs.tsx'
import { formatGuest } from '../actions/resourceActions.ts'

const MAX_MINUTES = 1440

interface Props {
  readonly cluster: string
  readonly name: string
  readonly plan: PowerPlanView | null
  readonly upses: readonly UpsStatus[]
  readonly readiness: PowerReadiness
  readonly onClose: () => void
}

const earlyField = (vmid: number) => `early ${vmid}`
const upsField = (key: string) => `ups ${key}`

/** A threshold of 0 turns its condition off, which the form shows as an empty field. */
const formatThreshold = (value: number) => (value === 0 ? '' : String(value))

function getInitialValues(plan: PowerPlanView | null): FormValues {
  const settings = plan?.settings
  return {
    ups: settings?.ups ?? '',
    early_after_minutes: String(settings?.earlyAfterMinutes ?? 3),
    shutdown_charge_percent: formatThreshold(settings?.shutdownChargePercent ?? 40),
    shutdown_runtime_minutes: formatThreshold(settings?.shutdownRuntimeMinutes ?? 10),
    shutdown_after_minutes: String(settings?.shutdownAfterMinutes ?? ''),
    start_after_minutes: String(settings?.startAfterMinutes ?? 5),
    start_charge_percent: String(settings?.startChargePercent ?? 60),
    min_supplies: String(settings?.minSupplies ?? ''),
    ...Object.fromEntries((settings?.otherUpses ?? []).map((key) => [upsField(key), true])),
    ...Object.fromEntries((settings?.earlyGuests ?? []).map((vmid) => [earlyField(vmid), true])),
  }
}

export function PowerPlanDialog({ cluster, name, plan, upses, readiness, onClose }: Props) {
  const form = useFormModel(getInitialValues(plan))
  const candidates = readiness.guests.filter(
    ({ stopsWithNode, servedStorages }) => !stopsWithNode && servedStorages.length === 0,
  )
  const earlyGuests = candidates.map(({ vmid }) => vmid).filter((vmid) => form.flag(earlyField(vmid)))
  const ups = form.choice(
    'ups',
    upses.map(({ key }) => key),
  )
  const others = upses.filter(({ key }) => key !== ups)
  const otherUpses = others.map(({ key }) => key).filter((key) => form.flag(upsField(key)))
  const hasSeveral = otherUpses.length > 0
  const settings = {
    ups,
    other_upses: hasSeveral ? otherUpses : undefined,
    min_supplies: hasSeveral ? form.integer('min_supplies', 1, otherUpses.length + 1) : undefined,
    early_guests: earlyGuests,
    early_after_minutes: form.integer('early_after_minutes', 1, MAX_MINUTES),
    shutdown_charge_percent: form.integer('shutdown_charge_percent', 0, 95) ?? 0,
    shutdown_runtime_minutes: form.integer('shutdown_runtime_minutes', 0, MAX_MINUTES) ?? 0,
    shutdown_after_minutes: form.integer('shutdown_after_minutes', 1, MAX_MINUTES),
    start_after_minutes: form.integer('start_after_minutes', 1, 360),
    start_charge_percent: form.integer('start_charge_percent', 0, 100),
  }
  const protectedEarly = readiness.protected
    .map(({ id }) => id)
    .filter((id) => earlyGuests.some((vmid) => id === `guest/${vmid}`))
  const request = {
    title: `${plan ? 'Change' : 'Create'} the power plan of ${name}`,
    tool: 'set_power_plan',
    args: { settings, include_protected: protectedEarly.length > 0 ? protectedEarly : undefined, cluster },
  }

  const options = (
    <>
      <div className="field-row">
        <NumberInput name="start_after_minutes" label="Start after stable power for (minutes)" />
        <NumberInput name="start_charge_percent" label="And at this charge (%)" />
      </div>
      <NumberInput name="early_after_minutes" label="Stop unimportant guests after (minutes)" />
      <fieldset className="action-checkboxes">
        <legend>Unimportant guests</legend>
        <div className="action-choices">
          {candidates.map((guest) => (
            <CheckboxInput key={guest.vmid} name={earlyField(guest.vmid)} label={formatGuest(guest)} />
          ))}
        </div>
      </fieldset>
      <p className="dim">{readiness.wake.summary}</p>
    </>
  )

  return (
    <TitledDialog title={`Power plan of ${name}`} onClose={onClose}>
      <ActionForm form={form} request={request} submitLabel="Save plan" options={options} onClose={onClose}>
        {upses.length > 1 && (
          <SelectInput
            name="ups"
            label="UPS"
            options={upses.map(({ key, name }) => ({ value: key, label: name }))}
          />
        )}
        {others.length > 0 && (
          <fieldset className="action-checkboxes">
            <legend>Further UPSes</legend>
            {others.map(({ key, name }) => (
              <CheckboxInput key={key} name={upsField(key)} label={name} />
            ))}
          </fieldset>
        )}
        {hasSeveral && (
          <NumberInput
            name="min_supplies"
            label="UPSes that the cluster needs"
            hint="Optional. One if all power the same nodes, otherwise all."
          />
        )}
        <fieldset className="action-checkboxes">
          <legend>Shutdown thresholds</legend>
          <div className="field-row action-sizes">
            <NumberInput name="shutdown_charge_percent" label="Charge (%)" placeholder="Off" />
            <NumberInput name="shutdown_runtime_minutes" label="Runtime (min)" placeholder="Off" />
            <NumberInput name="shutdown_after_minutes" label="On battery (min)" placeholder="Off" />
          </div>
        </fieldset>
      </ActionForm>
    </TitledDialog>
  )
}
