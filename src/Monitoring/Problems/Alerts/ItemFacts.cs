using System.Text.Json.Serialization;

namespace Jarvis.Monitoring.Problems;

/// <summary>The parts of its target that an alert is about, worst first, such as file systems or services.</summary>
/// <param name="Items">Null if the alert has other facts.</param>
internal sealed record ItemFacts(IReadOnlyList<AlertItem>? Items);

/// <summary>A part of an alert's target. The name of a file system is untrusted text.</summary>
internal sealed record AlertItem(string Name, long? SizeBytes = null)
{
    /// <summary>The disk of a Windows drive, such as <c>scsi0</c>, if it is known.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Disk { get; init; }

    /// <summary>A second value that the item's command needs.</summary>
    [JsonIgnore]
    public string? Value { get; init; }
}
