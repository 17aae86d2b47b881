namespace Jarvis.Integrations.Clusters;

/// <summary>What is known about the time before a guest's tenure.</summary>
internal enum Succession
{
    /// <summary>The guest was there when Jarvis first looked, and nothing points to an earlier one.</summary>
    Presumed,

    /// <summary>The guest may continue an earlier one. The configuration in an earlier backup will tell.</summary>
    Unchecked,

    /// <summary>Jarvis cannot tell whether the guest continues an earlier one, and treats it as new.</summary>
    Uncertain,
    Known,
}

/// <summary>A period in which one guest had a VMID. It lasts until the next one begins.</summary>
internal sealed record GuestTenure
{
    public required GuestType Type { get; init; }
    public string? Name { get; init; }

    /// <summary>Never changes, and is shared by all tenures of a guest. Null until its configuration was read.</summary>
    public string? Identity { get; init; }
    public GuestMarks? Marks { get; init; }

    /// <summary>The start for backups and tasks, by Proxmox's clock. Null if no earlier guest is known.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The start for Jarvis's own records and for metrics.</summary>
    public DateTimeOffset? RecordsSince { get; init; }
    public Succession Succession { get; init; }

    /// <summary>Whether the guest was created or cloned, and so is no restored copy of another.</summary>
    public bool IsFresh { get; init; }
    public required DateTimeOffset FirstSeenAt { get; init; }

    /// <summary>When Proxmox stopped listing the guest.</summary>
    public DateTimeOffset? GoneAt { get; init; }

    /// <summary>Whether a user deleted the guest in Jarvis, which also deleted its settings.</summary>
    public bool WasDeleted { get; init; }

    public MarkMatch Compare(GuestType type, GuestMarks marks)
    {
        if (type != Type)
        {
            return MarkMatch.Different;
        }

        return Marks?.Compare(marks) ?? (Identity == marks.Hash ? MarkMatch.Same : MarkMatch.Unknown);
    }

    /// <summary>Stores a new reading of the same guest.</summary>
    public GuestTenure With(GuestMarks marks) =>
        this with
        {
            Identity = Identity ?? marks.Hash,
            Marks = marks.WithEarlier(Marks),
            Name = marks.Name ?? Name,
        };
}
