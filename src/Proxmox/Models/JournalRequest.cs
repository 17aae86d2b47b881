namespace Jarvis.Proxmox;

/// <summary>A part of a node's journal. <see cref="Priority"/> and <see cref="Unit"/> need pve-manager 9.2.4.</summary>
public sealed record JournalRequest
{
    /// <summary>The number of latest entries. Ignored with <see cref="After"/>.</summary>
    public required int Entries { get; init; }

    /// <summary>A cursor. All entries after it are returned.</summary>
    public string? After { get; init; }

    /// <summary>The least severe syslog level, from 0 (emergency) to 7 (debug).</summary>
    public int? Priority { get; init; }

    public string? Unit { get; init; }
}

/// <summary>Journal lines, oldest first, and the cursor from which to continue. An empty journal has no cursor.</summary>
public sealed record JournalLines(IReadOnlyList<string> Lines, string? Cursor);
