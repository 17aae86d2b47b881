using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>Why a run did not complete, as its outcome row in the audit log records it.</summary>
/// <param name="Cause">Null if the cause has no code.</param>
/// <param name="CancelledBy">The actor that cancelled the run, or null.</param>
public sealed record RunEnding(CauseCode? Cause, string? CancelledBy)
{
    private const string CauseField = "cause";
    private const string CancelledByField = "cancelledBy";
    private const string FixCommandsField = "fixCommands";
    private const string OperationField = "operation";
    private const string DetailField = "detail";

    /// <summary>The shell commands that the run's error tells the user to run on a node. Null if there are none.</summary>
    public IReadOnlyList<string>? FixCommands { get; init; }

    /// <summary>The parts of the run's error, if it is that of one step.</summary>
    public RunStep? Step { get; init; }

    /// <param name="payload">The payload of a row of <see cref="AuditPart.Outcome"/>.</param>
    public static RunEnding Read(JsonObject payload)
    {
        var cause = payload[CauseField];
        return new(Enum.TryParse<CauseCode>($"{cause}", out var code) ? code : null, (string?)payload[CancelledByField])
        {
            FixCommands = (payload[FixCommandsField] as JsonArray)?.Select(command => $"{command}").ToList(),
            Step = payload[OperationField] is { } operation ? new($"{operation}", (string?)payload[DetailField]) : null,
        };
    }

    internal void Write(JsonObject payload)
    {
        payload[CauseField] = Cause?.ToString();
        if (CancelledBy is not null)
        {
            payload[CancelledByField] = CancelledBy;
        }

        if (Step is not null)
        {
            payload[OperationField] = Step.Operation;
            payload[DetailField] = Step.Detail;
        }

        if (FixCommands is not null)
        {
            payload[FixCommandsField] = new JsonArray([.. FixCommands.Select(command => (JsonNode?)command)]);
        }
    }
}
