using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Hosts;

/// <summary>Creates the audit events of terminals and graphical consoles.</summary>
internal static class TerminalEvents
{
    public static NewEvent Create(
        string type,
        string summary,
        string userName,
        string id,
        TerminalTarget resolved,
        TerminalEventData eventData
    ) =>
        new()
        {
            Type = type,
            Severity = Severity.Info,
            Source = Source.User,
            Summary = summary,
            Actor = userName,
            Cluster = resolved.Cluster,
            Node = resolved.Node,
            Target = resolved.Target,
            Correlation = id,
            Data = JsonSerializer.SerializeToElement(eventData, TerminalJson.Default.TerminalEventData),
        };
}

/// <summary>Payload of the <c>terminal.opened</c> and <c>terminal.closed</c> events.</summary>
internal sealed record TerminalEventData
{
    public required string From { get; init; }

    /// <summary>True for a graphical console; absent otherwise.</summary>
    public bool? Graphical { get; init; }

    public long? Seconds { get; init; }
    public long? BytesTyped { get; init; }

    public long? OutputBytes { get; init; }
    public int? ExitCode { get; init; }

    /// <summary>The file name in the recordings folder.</summary>
    public string? Recording { get; init; }

    /// <summary>Why the recording is incomplete.</summary>
    public string? RecordingError { get; init; }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(TerminalEventData))]
internal sealed partial class TerminalJson : JsonSerializerContext;
