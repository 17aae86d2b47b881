using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>A result about a node's file, or about a file in the guest <c>vmid</c> on that node.</summary>
public abstract record FileResult
{
    [Unit(UnitKind.GuestId)]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Vmid { get; init; }
}

/// <summary>
/// The entries of a directory. <c>thereIsMore</c> means that the scan was cut short; <c>notRead</c> describes what
/// could not be read.
/// </summary>
public sealed record FolderListing(
    string Cluster,
    string Node,
    string Path,
    IReadOnlyList<FolderEntry> Entries,
    [Unit(UnitKind.Count)] int LeftOut,
    bool ThereIsMore,
    string? NotRead
) : FileResult, IRedactedFileResult
{
    public IEnumerable<string> ListRedactedTexts() => Entries.SelectMany(entry => entry.Lines ?? []);
}

public sealed record FolderEntry(string Name, string Kind, [Unit(UnitKind.Bytes)] long Size, DateTimeOffset ChangedAt)
{
    /// <summary>The first lines that contain the text of a search, each after its number.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Lines { get; init; }
}

public sealed record FileInformation(
    string Cluster,
    string Node,
    string Path,
    string Kind,
    [Unit(UnitKind.Bytes)] long Size,
    string Mode,
    string Owner,
    [Unit(UnitKind.Count)] int Links,
    DateTimeOffset ChangedAt
) : FileResult;

/// <summary>A chunk of a text file. <c>next</c> is the offset of the following chunk.</summary>
public sealed record FileText(
    string Cluster,
    string Node,
    string Path,
    [Unit(UnitKind.Bytes)] long Size,
    [Unit(UnitKind.Identifier)] long From,
    [Unit(UnitKind.Identifier)] long? Next,
    string Text
) : FileResult, IRedactedFileResult
{
    public IEnumerable<string> ListRedactedTexts() => [Text];
}
