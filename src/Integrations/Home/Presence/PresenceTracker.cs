using System.Text.Json;
using Jarvis.Integrations.Cameras;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Home;

/// <summary>
/// Tracks arrivals and departures from Home Assistant entities, phones on the network and faces recognized at an
/// entrance.
/// </summary>
internal sealed class PresenceTracker(
    HomeAssistantStateWorker stateWorker,
    HomeSettingsStore store,
    PresenceStore history,
    PhoneScanner phoneScanner,
    Documents<CameraRules> cameraRules,
    EventLog events,
    DemoSimulator demo,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "presence detection")
{
    private const string FaceEventType = "camera.face";
    internal static readonly TimeSpan UpdateInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PruneInterval = TimeSpan.FromHours(1);
    private readonly Dictionary<string, DateTimeOffset> _faceSeenAt = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, DateTimeOffset> _homeByFaceSince = new(StringComparer.Ordinal);
    private readonly Dictionary<string, PresenceState> _reportedStates = new(StringComparer.Ordinal);
    private Dictionary<string, PresenceStatus>? _statuses;
    private long? _lastEventId;
    private DateTimeOffset _lastPruneAt;
    private volatile PersonView[] _people = [];

    /// <summary>All residents, in the order of the settings.</summary>
    public IReadOnlyList<PersonView> People => _people;

    protected override TimeSpan Period => UpdateInterval;

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override bool IsIdle =>
        store.Settings.Presence is { On: false } or { People.Count: 0 }
        && _people.Length == 0
        && _statuses is { Count: 0 };

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        store.Saved += Wake;
        demo.Changed += Wake;
        return base.StartAsync(cancellationToken);
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        var settings = await store.GetVersionedAsync(cancellationToken);
        await UpdateAsync(settings.Value.Presence, cancellationToken);
    }

    private async Task UpdateAsync(PresenceSettings settings, CancellationToken cancellationToken)
    {
        if (!settings.On)
        {
            // Disabling presence detection deletes its history.
            if (_people.Length > 0 || _statuses is null or { Count: > 0 })
            {
                await history.ClearAsync(cancellationToken);
            }

            _people = [];
            _statuses = [];
            _faceSeenAt.Clear();
            _homeByFaceSince.Clear();
            _reportedStates.Clear();
            return;
        }

        _statuses ??= await history.GetLatestAsync(cancellationToken);
        await phoneScanner.ScanAsync(settings, cancellationToken);
        await ReadFaceEventsAsync(settings, cancellationToken);
        var people = new List<PersonView>();
        foreach (var person in settings.People)
        {
            people.Add(await UpdateResidentAsync(person, cancellationToken));
        }

        _people = [.. people];
        foreach (var person in people)
        {
            PostStateChange(person);
        }

        if ((time.GetUtcNow() - _lastPruneAt).Duration() < PruneInterval)
        {
            return;
        }

        _lastPruneAt = time.GetUtcNow();
        await history.PruneAsync(
            _lastPruneAt.AddDays(-settings.KeepDays),
            [.. settings.People.Select(p => p.Name)],
            cancellationToken
        );
    }

    private async Task<PersonView> UpdateResidentAsync(Resident person, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var previous = _statuses!.GetValueOrDefault(person.Name);
        var (isHome, reason) = IsHome(person, previous, now);
        if (isHome is null)
        {
            return new(person.Name, null, previous?.Since, reason);
        }

        var status = PresenceRules.Update(previous, isHome.Value, now);
        if (status != previous)
        {
            await history.AddAsync(person.Name, status, cancellationToken);
            _statuses![person.Name] = status;
        }

        return new(person.Name, PresenceRules.GetState(status, now), status.Since, null);
    }

    private (bool? IsHome, string? Reason) IsHome(Resident person, PresenceStatus? previous, DateTimeOffset now)
    {
        var (byDevices, reason) = GetDevicePresence(person);
        if (byDevices is true)
        {
            _homeByFaceSince.Remove(person.Name);
        }
        // A phone may be left behind or have a flat battery. A resident recognized at the door after an absence counts
        // as home until a device confirms it, or for half a day.
        else if (
            previous is { IsHome: false }
            && _faceSeenAt.TryGetValue(person.Face ?? person.Name, out var faceSeenAt)
            && faceSeenAt - previous.Since >= PresenceRules.TransitionPeriod
        )
        {
            _homeByFaceSince[person.Name] = faceSeenAt;
        }

        return
            _homeByFaceSince.TryGetValue(person.Name, out var recognizedAt)
            && now - recognizedAt < PresenceRules.ExtendedAwayAfter / 2
            ? (true, null)
            : (byDevices, reason);
    }

    private (bool? IsHome, string? Reason) GetDevicePresence(Resident person)
    {
        var snapshot = stateWorker.Current;
        bool? byEntity =
            person.Entity is { } id
            && snapshot.Link.State is HomeLink.Online
            && snapshot.Entities.GetValueOrDefault(id) is { IsUnknown: false } entity
                ? entity.State is "home"
                : null;
        var phone = person.Phone is { } address ? phoneScanner.IsPresent(address) : null;
        return (byEntity, phone) switch
        {
            (true, _) or (_, true) => (true, null),
            (false, _) or (_, false) => (false, null),
            _ when person.Entity is null => (
                null,
                phoneScanner.Error ?? "The phone has not responded yet. Jarvis is still checking."
            ),
            _ when snapshot.Link.Reason is { } reason => (null, reason),
            _ when snapshot.Link.State is HomeLink.None => (null, "Home Assistant is not connected."),
            _ => (null, "Home Assistant has no state for this person."),
        };
    }

    private async Task ReadFaceEventsAsync(PresenceSettings settings, CancellationToken cancellationToken)
    {
        _lastEventId ??= (await events.ReadAsync(new() { Limit = 1 }, cancellationToken)).Newest;
        foreach (
            var row in await events.ReadAfterAsync(
                _lastEventId.Value,
                FaceEventType,
                EventQuery.MaxLimit,
                cancellationToken
            )
        )
        {
            _lastEventId = row.Id;
            if (
                row.Event.Data is not { ValueKind: JsonValueKind.Object } data
                || data.Deserialize(CamerasJson.Default.CameraFaceEventData)
                    is not { Name: { } name, Camera: { } camera }
            )
            {
                continue;
            }

            // A face in the garden or on the street does not mean that the resident came home.
            if (
                settings.People.Any(p => name.Equals(p.Face ?? p.Name, StringComparison.OrdinalIgnoreCase))
                && (await cameraRules.GetAsync(cancellationToken)).IsEntrance(camera)
            )
            {
                _faceSeenAt[name] = row.At;
            }
        }
    }

    // The change from "just arrived" to "home" is not reported.
    private void PostStateChange(PersonView person)
    {
        if (person.State is not { } state)
        {
            return;
        }

        var hasPrevious = _reportedStates.TryGetValue(person.Name, out var previousState);
        _reportedStates[person.Name] = state;
        if (
            !hasPrevious
            || previousState == state
            || (previousState, state) is (PresenceState.JustArrived, PresenceState.Home)
        )
        {
            return;
        }

        var description = state switch
        {
            PresenceState.Home => "is back home",
            PresenceState.JustLeft => "has just left",
            PresenceState.Away => "is away",
            PresenceState.JustArrived => "has just arrived",
            _ => "has been away for a day",
        };
        // The name appears only in fields that are erased after the retention period for names.
        events.TryPost(
            new()
            {
                Type = "home.presence",
                Severity = Severity.Info,
                Source = Source.System,
                Summary = $"{person.Name} {description}.",
                Data = JsonSerializer.SerializeToElement(person, HomeJson.Default.PersonView),
            }
        );
    }
}
