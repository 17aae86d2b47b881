using System.Text.Json;

namespace Jarvis.Maintenance.Watchers;

/// <summary>What a watcher must remember across its own restarts. All times are of the watcher's clock.</summary>
internal sealed record WatchState
{
    public DateTimeOffset? LastAnswerAt { get; init; }

    public DateTimeOffset? LastHealthyAt { get; init; }

    /// <summary>Identifies the run of the main instance that answered last.</summary>
    public string? Instance { get; init; }

    public MainLocation? Location { get; init; }

    public AnnouncedAbsence? Absence { get; init; }

    /// <summary>The main instance's alerts at its last answer, with their silences.</summary>
    public IReadOnlyList<MainAlert> MainAlerts
    {
        get => field ?? [];
        init;
    }

    /// <summary>The outage that the watcher has reported and not resolved.</summary>
    public Outage? Outage { get; init; }

    /// <summary>The alerts that the watcher has reported, and has neither resolved nor handed over.</summary>
    public IReadOnlyList<RelayedAlert> Relayed
    {
        get => field ?? [];
        init;
    }
}

/// <summary>A reported outage of the main instance, and the run of it that answered before.</summary>
internal sealed record Outage(string Thread, DateTimeOffset Since, string? Instance);

internal sealed record RelayedAlert(string AlertId, string Thread);

/// <summary>Holds the watcher's state, and writes it only when it has changed. Not thread-safe.</summary>
internal sealed class WatchStateStore(WatcherFiles files)
{
    /// <summary>After a power cut, the length of the outage is counted from the saved times.</summary>
    private static readonly TimeSpan MaxSavedAge = TimeSpan.FromMinutes(1);

    private WatchState _saved = files.ReadState();

    public WatchState Current
    {
        get => field ?? _saved;
        set;
    }

    /// <summary>Whether the latest write failed. The state is written once a minute, so this also probes the disk.</summary>
    public bool HasFailedSave { get; private set; }

    /// <summary>Saves a changed state. Its times change with every check-in, so they are saved once a minute.</summary>
    public void SaveChanges()
    {
        var isOutdated = Current.LastAnswerAt - _saved.LastAnswerAt >= MaxSavedAge;
        if (
            isOutdated
            || Differs(Current with { LastAnswerAt = _saved.LastAnswerAt, LastHealthyAt = _saved.LastHealthyAt })
        )
        {
            Save();
        }
    }

    /// <summary>Also saves the times.</summary>
    public void Save()
    {
        if (Differs(Current))
        {
            // Stays set if the write throws.
            HasFailedSave = true;
            files.Save(Current);
            HasFailedSave = false;
            _saved = Current;
        }
    }

    private bool Differs(WatchState state) =>
        JsonSerializer.Serialize(state, StandbyJson.Default.WatchState)
        != JsonSerializer.Serialize(_saved, StandbyJson.Default.WatchState);
}
