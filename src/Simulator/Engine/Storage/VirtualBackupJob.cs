namespace Jarvis.Simulator.Engine;

/// <summary>A vzdump schedule.</summary>
internal sealed class VirtualBackupJob
{
    public required string Id { get; init; }
    public required string Storage { get; set; }

    /// <summary>A time of day with optional weekdays, such as <c>02:30</c> or <c>mon..fri 21:00</c>.</summary>
    public string Schedule { get; set; } = "02:30";
    public bool All { get; set; }
    public List<int> Guests { get; init; } = [];
    public List<int> Exclude { get; init; } = [];
    public string? Node { get; set; }
    public string? Pool { get; set; }
    public string Mode { get; set; } = "snapshot";

    /// <summary>Empty if the storage's retention applies.</summary>
    public string Prune { get; set; } = "keep-last=3";
    public string? Comment { get; set; }
    public string? NotesTemplate { get; set; } = "{{guestname}}";

    /// <summary>All other options. They are listed, and have no effect on a run.</summary>
    public ConfigSection Options { get; } = [];
    public bool Enabled { get; set; } = true;
    public DateTimeOffset? NextRun { get; set; }

    public bool Covers(VirtualGuest guest)
    {
        if (guest.Template || (Node is not null && Node != guest.Node))
        {
            return false;
        }

        if (All)
        {
            return !Exclude.Contains(guest.VmId);
        }

        return Pool is not null ? guest.Pool == Pool : Guests.Contains(guest.VmId);
    }
}
