using System.Text.Json.Serialization;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

internal enum ChangeEntryKind
{
    GuestConfig,
    NetworkConfig,
    StorageConfig,
    PackageUpgrade,
    Migration,
    Reboot,

    /// <summary>A change of files or software that Jarvis has made inside a guest, or its undo.</summary>
    InsideGuest,

    /// <summary>A change that Jarvis has made to a pool, a mapping, a firewall, a job or another setting.</summary>
    Setting,

    /// <summary>Any other task, such as a start, a backup or a snapshot.</summary>
    Task,
}

/// <summary>An entry of the timeline. All of its text comes from the cluster and is untrusted.</summary>
/// <remarks><c>At</c> is when the change happened or, if <c>NotBefore</c> is set, when it was detected.</remarks>
internal sealed record ChangeEntry(string Id, ChangeEntryKind Kind, DateTimeOffset At, string Summary)
{
    /// <summary>Set if the exact time is unknown: the change happened between this time and <see cref="At"/>.</summary>
    public DateTimeOffset? NotBefore { get; init; }

    public string? Node { get; init; }

    [Unit(UnitKind.GuestId)]
    public int? Vmid { get; init; }

    /// <summary>Whether the summary already names the guest, as that of an event does.</summary>
    internal bool NamesGuest { get; init; }

    public string? Storage { get; init; }

    /// <summary>The user behind an action of Jarvis, or else the Proxmox user that a task or the cluster log names.</summary>
    public string? User { get; init; }

    public string? Upid { get; init; }

    /// <summary>The Proxmox task type, such as <c>qmstart</c>.</summary>
    public string? TaskType { get; init; }

    /// <summary>The status of a failed task.</summary>
    public string? Error { get; init; }

    /// <summary>The changed settings, or the changed packages with their versions.</summary>
    public IReadOnlyList<ChangedSetting> Settings { get; init; } = [];

    public TextDiff? Diff { get; init; }
}

/// <summary><c>Before</c> is null if the setting was added, and <c>After</c> if it was removed.</summary>
internal sealed record ChangedSetting(string Key, string? Before, string? After);

/// <param name="Entries">The timeline, newest first.</param>
/// <param name="Truncated">Whether older entries in the period were left out.</param>
/// <param name="Warnings">The reasons why the list may be incomplete.</param>
internal sealed record ChangeTimelineResponse(
    IReadOnlyList<ChangeEntry> Entries,
    bool Truncated,
    IReadOnlyList<string> Warnings
)
{
    /// <summary>The warnings that only say that the history is shorter than the period.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> HistoryStartNotes { get; init; } = [];

    /// <summary>The warnings about sources that could not be read.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> ReadErrors => [.. Warnings.Where(warning => !HistoryStartNotes.Contains(warning))];
}
