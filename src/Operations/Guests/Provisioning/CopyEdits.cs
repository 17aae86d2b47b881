namespace Jarvis.Operations.Guests;

/// <summary>How a clone or a restored guest will differ from its source.</summary>
internal sealed record CopyEdits
{
    /// <summary>The keys of the network interfaces to disconnect, such as <c>net0</c>.</summary>
    public IReadOnlyList<string> Disconnected { get; init; } = [];

    /// <summary>Set for a backup whose configuration could not be read, so that its interfaces are unknown.</summary>
    public bool DisconnectsAll { get; init; }

    /// <summary>The static addresses that those interfaces have from the source.</summary>
    public IReadOnlyList<string> SourceAddresses { get; init; } = [];

    public bool StopsOnBoot { get; init; }

    public bool RemovesTags { get; init; }

    /// <summary>Null if they are unknown.</summary>
    public IReadOnlyList<string>? SourceTags { get; init; }

    public bool GetsNewMacAddresses { get; init; }

    /// <summary>Null if the copy keeps its name.</summary>
    public string? NewName { get; init; }

    public bool DisconnectsAny() => DisconnectsAll || Disconnected.Count > 0;
}
