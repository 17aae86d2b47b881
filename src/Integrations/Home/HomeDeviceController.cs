using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Home;

/// <summary>
/// Sends commands to smart home devices and verifies the result, because Home Assistant accepting a command does not
/// mean that the device carried it out.
/// </summary>
internal sealed class HomeDeviceController(
    HomeAssistantStateWorker stateWorker,
    HomeSettingsStore store,
    HomeAssistantClient client,
    OutboundTransport transport
)
{
    /// <summary>How long a device may take to reach the requested state.</summary>
    [Limit("Time for a lock, switch or cover to reach the requested state")]
    public static readonly TimeSpan ConfirmationTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Resolves text to exposed entities as safety gate targets. The fingerprint ties an approval to the entity's
    /// current state.
    /// </summary>
    public IReadOnlyList<TargetState> Find(string text) =>
        [
            .. from exposed in EntityNameMatcher.Find(store.Settings.Entities, text)
            let current = stateWorker.Current.Entities.GetValueOrDefault(exposed.Id)
            select new TargetState
            {
                Target = new("", Kind.Entity, exposed.Id),
                Name = exposed.Name,
                Fingerprint = $"{current?.State}|{current?.Climate?.Target}",
            },
        ];

    /// <summary>Returns an exposed entity and its current state.</summary>
    /// <exception cref="HomeException">The entity is not exposed, or its state is unknown.</exception>
    public (ExposedEntity Exposed, HomeEntity Current) Get(string id)
    {
        var exposed = store.Settings.Entities.FirstOrDefault(e => e.Id == id)
            ?? throw new HomeException($"{id} is not exposed. An administrator can expose it under Settings → Home.");
        var current = stateWorker.Current;
        if (current.Link.State is not HomeLink.Online)
        {
            throw new HomeException(
                current.Link.State is HomeLink.None
                    ? HomeException.NotSetUpMessage
                    : $"The current state of {exposed.Name} is unknown: {current.Link.Reason ?? "Connecting to Home Assistant."}"
            );
        }

        if (current.Entities.GetValueOrDefault(id) is not { } entity)
        {
            throw new HomeException($"{id} no longer exists in Home Assistant.");
        }

        if (entity.IsUnknown)
        {
            throw new HomeException($"{exposed.Name} is unavailable in Home Assistant.");
        }

        return (exposed, entity);
    }

    /// <summary>Locks or unlocks, and waits until the lock reports the new state.</summary>
    /// <exception cref="HomeException">The command was rejected.</exception>
    /// <exception cref="OutcomeUnknownException">
    /// The connection to Home Assistant or its response was lost, and the lock has not reported the new state.
    /// </exception>
    public async Task<LockView> SetLockAsync(
        string id,
        bool shouldLock,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var (exposed, before) = Get(id);
        var desired = shouldLock ? "locked" : "unlocked";
        if (before.State == desired)
        {
            run.Report(Verification.Verified($"{exposed.Name} is {desired}"));
            return HomeViewMapper.ToView(exposed, before);
        }

        var after = await CallAndWaitAsync(
            exposed,
            shouldLock ? "lock" : "unlock",
            [],
            e => e.State == desired || e.State is "jammed" && e.UpdatedAt > before.UpdatedAt,
            cancellationToken
        );
        run.Report(
            after.State switch
            {
                _ when after.State == desired => Verification.Verified($"{exposed.Name} is {desired}"),
                "jammed" => Verification.Contradicted(
                    $"{exposed.Name} is jammed and may be neither locked nor unlocked. Check the door"
                ),
                _ => Verification.Contradicted(
                    $"{exposed.Name} did not move within {Durations.FormatSeconds(ConfirmationTimeout)} and is still {after.State}. Check the door"
                ),
            }
        );
        return HomeViewMapper.ToView(exposed, after);
    }

    /// <summary>Returns why the thermostat settings are invalid, or null if they are valid.</summary>
    public string? ValidateThermostat(string id, double? temperature, string? mode)
    {
        var (exposed, current) = Get(id);
        if (current.Climate is not { } climate)
        {
            return $"{exposed.Name} is not a thermostat.";
        }

        var bounds = HomeViewMapper.ToView(exposed, current, store.Settings);
        var unit = stateWorker.Current.Unit;
        if (temperature is null && mode is null)
        {
            return "Specify a temperature, a mode or both.";
        }

        if (temperature is { } desired && (desired < bounds.Min || desired > bounds.Max))
        {
            return string.Create(
                CultureInfo.InvariantCulture,
                $"{exposed.Name} can be set from {bounds.Min:0.#} to {bounds.Max:0.#} {unit}. "
                    + $"An administrator can change these limits under Settings → Home."
            );
        }

        if (mode is not null && !climate.Modes.Contains(mode, StringComparer.Ordinal))
        {
            return $"{exposed.Name} has no mode {PlainText.Shown(mode, 30)}. Available modes: "
                + $"{string.Join(", ", climate.Modes)}.";
        }

        var newMode = mode ?? current.State;
        if (temperature is not null && climate.Target is null && newMode is "heat_cool" or "auto")
        {
            return $"{exposed.Name} uses a temperature range in {newMode} mode. Set it to heat or cool first.";
        }

        return null;
    }

    /// <summary>Sets a thermostat, and waits until it reports the new settings.</summary>
    /// <exception cref="HomeException">The command was rejected.</exception>
    /// <exception cref="OutcomeUnknownException">The connection to Home Assistant or its response was lost.</exception>
    public async Task<ThermostatView> SetThermostatAsync(
        string id,
        double? temperature,
        string? mode,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        if (ValidateThermostat(id, temperature, mode) is { } error)
        {
            throw new HomeException(error);
        }

        var (exposed, current) = Get(id);
        var before = current.Climate?.Target;
        if (mode is not null && current.State != mode)
        {
            current = await CallAndWaitAsync(
                exposed,
                "set_hvac_mode",
                new() { ["hvac_mode"] = mode },
                e => e.State == mode,
                cancellationToken
            );
        }

        var hasMode = mode is null || current.State == mode;
        if (hasMode && temperature is { } desired && !HasTarget(current, desired))
        {
            current = await CallAndWaitAsync(
                exposed,
                "set_temperature",
                new() { ["temperature"] = desired },
                e => HasTarget(e, desired),
                cancellationToken
            );
        }

        var target = current.Climate?.Target?.ToString("0.#", CultureInfo.InvariantCulture) ?? "unset";
        run.Report(
            (hasMode, temperature is not { } requested || HasTarget(current, requested)) switch
            {
                (false, _) => Verification.Contradicted(
                    $"{exposed.Name} did not switch to {mode} mode and is still set to {current.State}"
                ),
                (_, false) => Verification.Contradicted(
                    $"{exposed.Name} did not apply the temperature. Its target is still {target}"
                ),
                _ => Verification.Verified($"{exposed.Name} reports the new setting"),
            }
        );

        return HomeViewMapper.ToView(exposed, current, store.Settings);

        // Some thermostats round to half a degree.
        bool HasTarget(HomeEntity entity, double wanted) =>
            entity.Climate?.Target is { } actual
            && (Math.Abs(actual - wanted) < 0.05 || actual != before && Math.Abs(actual - wanted) <= 0.5);
    }

    /// <summary>
    /// Calls a service for one entity. For turn on/off and open/close, also waits for the expected state.
    /// </summary>
    /// <exception cref="HomeException">The call was rejected.</exception>
    /// <exception cref="OutcomeUnknownException">The connection to Home Assistant or its response was lost.</exception>
    public async Task<HomeEntityView> CallServiceAsync(
        string id,
        string service,
        JsonObject data,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var (exposed, before) = Get(id);
        // A script returns to "off" after it has run, so its state is not verified.
        var verifiedService = exposed.Domain is "script" ? "" : service;
        // Skip the call only if it cannot change anything: a light that is on may get a new brightness, and an open
        // cover may be half open.
        var after =
            data.Count == 0
            && (verifiedService, before.State) is ("turn_on", "on") or ("turn_off", "off") or ("close_cover", "closed")
                ? before
                : await CallAndWaitAsync(
                    exposed,
                    service,
                    data,
                    e => e.UpdatedAt > before.UpdatedAt && HasReachedState(verifiedService, e),
                    cancellationToken
                );
        run.Report(CheckService(exposed, verifiedService, before, after));
        return new(exposed.Id, exposed.Name, after.State, after.Unit, after.ChangedAt);
    }

    /// <summary>Returns an entity's full state from Home Assistant.</summary>
    /// <exception cref="HomeException">The entity is not exposed, or Home Assistant is unreachable.</exception>
    public async Task<JsonElement> GetRawStateAsync(string id, CancellationToken cancellationToken)
    {
        var (exposed, _) = Get(id);
        return await client.GetStateAsync(GetAccess(), exposed.Id, cancellationToken);
    }

    private static Verification CheckService(ExposedEntity exposed, string service, HomeEntity before, HomeEntity after)
    {
        var state = PlainText.Shown(after.State, 60);
        return (service, after.State) switch
        {
            // A gate may take longer than the timeout.
            ("open_cover", "opening") or ("close_cover", "closing") => Verification.NotConfirmed(
                $"{exposed.Name} is still {state}"
            ),
            _ when !HasReachedState(service, after) => Verification.Contradicted(
                $"{exposed.Name} did not reach the requested state within {Durations.FormatSeconds(ConfirmationTimeout)}. Its state is {state}"
            ),
            _ when exposed.Domain is "scene" or "script" => Verification.Unverifiable(
                $"the state of a {exposed.Domain} does not show what it changed"
            ),
            ("turn_on" or "turn_off" or "open_cover" or "close_cover", _) => Verification.Verified(
                $"{exposed.Name} reports the requested state"
            ),
            ("toggle", _) when after.State != before.State => Verification.Verified(
                $"{exposed.Name} has changed its state"
            ),
            ("toggle", _) => Verification.NotConfirmed($"{exposed.Name} is still {state}"),
            _ => Verification.Unverifiable("Jarvis does not know which state this service should produce"),
        };
    }

    private static bool HasReachedState(string service, HomeEntity current) =>
        service switch
        {
            "turn_on" => !current.IsUnknown && current.State is not ("off" or "standby"),
            "turn_off" => current.State is "off" or "standby" or "idle",
            "open_cover" => current.State is "open",
            "close_cover" => current.State is "closed",
            _ => true,
        };

    private async Task<HomeEntity> CallAndWaitAsync(
        ExposedEntity exposed,
        string service,
        JsonObject data,
        Func<HomeEntity, bool> isDone,
        CancellationToken cancellationToken
    )
    {
        data["entity_id"] = exposed.Id;
        var access = GetAccess();
        using var waitCancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var stateChange = stateWorker.WaitAsync(exposed.Id, isDone, ConfirmationTimeout, waitCancellation.Token);
        var serviceCall = HomeServiceCall.SendAsync(
            access,
            exposed.Domain,
            service,
            data,
            transport,
            cancellationToken
        );
        string? uncertainty = null;
        try
        {
            // Report a rejection immediately, but do not wait for a slow call once the wait for the device has ended.
            if (await Task.WhenAny(serviceCall, stateChange) == serviceCall)
            {
                await serviceCall;
            }
        }
        catch (HomeException e) when (e.MayHaveRun)
        {
            // Only the device's state can show whether the call took effect.
            uncertainty = e.Message;
        }
        catch
        {
            await waitCancellation.CancelAsync();
            await ((Task)stateChange).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }

        var after = await stateChange;
        _ = serviceCall.ContinueWith(
            static t => t.Exception,
            CancellationToken.None,
            TaskContinuationOptions.OnlyOnFaulted,
            TaskScheduler.Default
        );
        if (after is not null && isDone(after))
        {
            return after;
        }

        if (stateWorker.Current.Link is { State: not HomeLink.Online } link)
        {
            uncertainty = $"Lost the connection to Home Assistant. {link.Reason}".TrimEnd();
        }
        else if (!serviceCall.IsCompletedSuccessfully)
        {
            uncertainty ??= "Home Assistant has not responded.";
        }

        return after is not null && uncertainty is null
            ? after
            : throw new OutcomeUnknownException(
                $"The command was sent to {exposed.Name}, but the outcome is unknown. "
                    + $"{uncertainty ?? "The entity no longer exists in Home Assistant."}"
            );
    }

    private HomeAccess GetAccess() => store.GetAccess() ?? throw new HomeException(HomeException.NotSetUpMessage);
}
