using System.Text.Json;
using Jarvis.Server.Events;

namespace Jarvis.Server.SmartHome;

/// <summary>Notes who comes and goes: by Home Assistant, by their phones, and by their faces at an entrance.</summary>
internal sealed partial class PresenceWatch(
    House house,
    HomeStore store,
    PresenceStore kept,
    Phones phones,
    CameraStore cameras,
    EventLog events,
    TimeProvider time,
    ILogger<PresenceWatch> log
) : BackgroundService
{
    private const string Face = "camera.face";
    private static readonly TimeSpan Look = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);
    private readonly Dictionary<string, DateTimeOffset> _faces = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, DateTimeOffset> _byFace = new(StringComparer.Ordinal);
    private readonly Dictionary<string, PresenceState> _told = new(StringComparer.Ordinal);
    private Dictionary<string, Whereabouts>? _at;
    private long? _read;
    private DateTimeOffset _tidied;
    private volatile PersonView[] _people = [];

    /// <summary>Everybody, in the order of the settings.</summary>
    public IReadOnlyList<PersonView> People => _people;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Look, time);
        var troubled = false;
        do
        {
            try
            {
                await store.LoadAsync(stoppingToken);
                await LookAsync(store.Settings.Presence, stoppingToken);
                troubled = false;
            }
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                if (!troubled)
                {
                    LogFailed(e.Message);
                }

                troubled = true;
            }
        } while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private async Task LookAsync(PresenceSettings settings, CancellationToken cancellationToken)
    {
        if (!settings.On)
        {
            // What is switched off leaves nothing behind.
            if (_people.Length > 0 || _at is null or { Count: > 0 })
            {
                await kept.ClearAsync(cancellationToken);
            }

            (_people, _at) = ([], []);
            _faces.Clear();
            _byFace.Clear();
            _told.Clear();
            return;
        }

        _at ??= await kept.LastAsync(cancellationToken);
        await phones.LookAsync(settings, cancellationToken);
        await SeeFacesAsync(settings, cancellationToken);
        var people = new List<PersonView>();
        foreach (var person in settings.People)
        {
            people.Add(await SeeAsync(person, cancellationToken));
        }

        _people = [.. people];
        foreach (var person in people)
        {
            Tell(person);
        }

        if (time.GetUtcNow() - _tidied < Hour)
        {
            return;
        }

        _tidied = time.GetUtcNow();
        await kept.TidyAsync(
            _tidied.AddDays(-settings.KeepDays),
            [.. settings.People.Select(p => p.Name)],
            cancellationToken
        );
    }

    private async Task<PersonView> SeeAsync(Resident person, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var before = _at!.GetValueOrDefault(person.Name);
        var (isHome, why) = IsHome(person, before, now);
        if (isHome is null)
        {
            return new(person.Name, null, before?.Since, why);
        }

        var at = Presence.Seen(before, isHome.Value, now);
        if (at != before)
        {
            await kept.AddAsync(person.Name, at, cancellationToken);
            _at![person.Name] = at;
        }

        return new(person.Name, Presence.StateOf(at, now), at.Since, null);
    }

    private (bool? IsHome, string? Why) IsHome(Resident person, Whereabouts? before, DateTimeOffset now)
    {
        var (told, why) = ByDevices(person);
        if (told is true)
        {
            _byFace.Remove(person.Name);
        }
        // A phone stays behind or is empty: who comes to the door after a while away is there, until the phone is, or for half a day.
        else if (
            before is { IsHome: false }
            && _faces.TryGetValue(person.Face ?? person.Name, out var seen)
            && seen - before.Since >= Presence.Just
        )
        {
            _byFace[person.Name] = seen;
        }

        return _byFace.TryGetValue(person.Name, out var at) && now - at < Presence.Long / 2
            ? (true, null)
            : (told, why);
    }

    private (bool? IsHome, string? Why) ByDevices(Resident person)
    {
        var link = house.Now;
        bool? told =
            person.Entity is { } id
            && link.Link.State is HomeLink.Online
            && link.Entities.GetValueOrDefault(id) is { IsUnknown: false } entity
                ? entity.State is "home"
                : null;
        var phone = person.Phone is { } address ? phones.IsThere(address) : null;
        return (told, phone) switch
        {
            (true, _) or (_, true) => (true, null),
            (false, _) or (_, false) => (false, null),
            _ => (
                null,
                person.Entity is null
                    ? phones.Trouble ?? "Their phone was not looked for long enough yet."
                    : link.Link.Why
                        ?? (
                            link.Link.State is HomeLink.None
                                ? "No Home Assistant is connected."
                                : "Home Assistant does not know it."
                        )
            ),
        };
    }

    private async Task SeeFacesAsync(PresenceSettings settings, CancellationToken cancellationToken)
    {
        _read ??= (await events.ReadAsync(new() { Limit = 1 }, cancellationToken)).Newest;
        foreach (var row in await events.SinceAsync(_read.Value, Face, EventQuery.MaxLimit, cancellationToken))
        {
            _read = row.Id;
            if (
                row.What.Data is not { ValueKind: JsonValueKind.Object } data
                || data.Deserialize(CamerasJson.Default.CameraFace) is not { Name: { } name, Camera: { } camera }
            )
            {
                continue;
            }

            // Who passes the garden or the street has not come home.
            if (
                settings.People.Any(p => name.Equals(p.Face ?? p.Name, StringComparison.OrdinalIgnoreCase))
                && (await cameras.RulesAsync(cancellationToken)).IsEntrance(camera)
            )
            {
                _faces[name] = row.At;
            }
        }
    }

    // Who is at home for a while is no news.
    private void Tell(PersonView person)
    {
        if (person.State is not { } state)
        {
            return;
        }

        var known = _told.TryGetValue(person.Name, out var was);
        _told[person.Name] = state;
        if (!known || was == state || (was, state) is (PresenceState.JustArrived, PresenceState.Home))
        {
            return;
        }

        var words = state switch
        {
            PresenceState.Home => "is back already",
            PresenceState.JustLeft => "has just left",
            PresenceState.Away => "is away",
            PresenceState.JustArrived => "has just arrived",
            _ => "has been away for a day",
        };
        // Its text alone names them, for that is deleted after a while.
        events.TryPost(
            new()
            {
                Type = "home.presence",
                Severity = Severity.Info,
                Source = Source.System,
                Summary = $"{person.Name} {words}.",
                Data = JsonSerializer.SerializeToElement(person, HomeJson.Default.PersonView),
            }
        );
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Who is at home cannot be kept: {Why}")]
    private partial void LogFailed(string why);
}
