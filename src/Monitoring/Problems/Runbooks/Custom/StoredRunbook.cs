using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>A custom runbook as it was written, including its comments.</summary>
internal sealed record StoredRunbook(string Name, string Yaml, string UpdatedBy, DateTimeOffset UpdatedAt)
{
    /// <summary>The text is one value, so two changes of it conflict: a merged runbook would be one that nobody has read.</summary>
    public static DocumentKind<StoredRunbook> Kind { get; } =
        new("custom-runbook", CustomRunbookJson.Default.StoredRunbook)
        {
            Id = runbook => runbook.Name,
            IsEditable = true,
        };
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(StoredRunbook))]
internal sealed partial class CustomRunbookJson : JsonSerializerContext;
