using System.Data.Common;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Records a user's actions and their results as episodic memories. Only names are stored, so the memories contain no
/// untrusted text.
/// </summary>
internal sealed partial class ActionHistoryRecorder(
    MemoryStore memoryStore,
    SafetyKernel kernel,
    LiveClusters clusters,
    ILogger<ActionHistoryRecorder> log
)
{
    internal const string Source = "Done in a conversation";

    /// <summary>Records the write calls that have finished.</summary>
    public async Task RecordAsync(string userName, IReadOnlyList<ChatToolLine> calls)
    {
        foreach (var call in calls)
        {
            if (call.Status is { } status)
            {
                await RecordAsync(userName, call.Name, call.Args, status, call.Verification, call.AuditId);
            }
        }
    }

    /// <summary>Records a call. A later outcome with the same audit ID replaces the earlier one.</summary>
    public async Task RecordAsync(
        string userName,
        string tool,
        JsonElement args,
        ToolStatus status,
        VerificationState? verification,
        string? auditId = null
    )
    {
        if (
            kernel.Invoker.Catalogue.Find(tool) is not { Tier: > Tier.Green } definition
            || definition.ReadBack?.Kind is ReadBackKind.ChangesNothing
            || tool is "remember" or "forget"
        )
        {
            return;
        }

        if (status is not (ToolStatus.Completed or ToolStatus.Failed or ToolStatus.Unknown))
        {
            return;
        }

        var outcome = auditId is null ? null : kernel.Invoker.Find(auditId);
        var statusText = status switch
        {
            _ when outcome?.Result is RunResult.NothingToDo => "nothing to do",
            _ when outcome?.Result is RunResult.PartlyDone => "partly done",
            ToolStatus.Completed when HasCommandFailed(tool, outcome) => "failed",
            ToolStatus.Completed when verification is VerificationState.NotConfirmed => "not confirmed",
            ToolStatus.Completed => "done",
            ToolStatus.Failed => "failed",
            _ => "result unknown",
        };
        try
        {
            await memoryStore.AddAsync(
                new(
                    userName,
                    MemoryTier.Episodic,
                    MemoryStore.Sanitize(
                        $"{DisplayFormat.Capitalize(Describe(tool, args))}: {statusText}.",
                        MemoryTier.Episodic
                    ),
                    Source
                )
                {
                    ReplacementKey = string.IsNullOrEmpty(auditId) ? null : $"run:{auditId}",
                },
                CancellationToken.None
            );
        }
        catch (Exception e) when (e is DbException or MemoryRefusedException)
        {
            LogRecordFailed(tool, e.Message);
        }
    }

    /// <summary>Parses the arguments shown in an approval. Returns an empty object if they were truncated.</summary>
    public static JsonElement ParseArguments(string arguments)
    {
        try
        {
            return JsonElement.Parse(arguments);
        }
        catch (JsonException)
        {
            return JsonElement.Parse("{}");
        }
    }

    /// <summary>Describes a call as a verb phrase that contains only names.</summary>
    public string Describe(string tool, JsonElement args) => CreateDescriber().Describe(tool, args);

    /// <summary>Describes a completed call in the past tense: "Backed up cache (103)".</summary>
    public string DescribeCompleted(string tool, JsonElement args) => CreateDescriber().DescribeCompleted(tool, args);

    /// <inheritdoc cref="CallDescriber.ListNames"/>
    public IEnumerable<string> ListNames(JsonElement args) => CreateDescriber().ListNames(args);

    private CallDescriber CreateDescriber() => new([.. clusters.All.Select(cluster => cluster.Current.View)]);

    // The call of a command completes whatever its exit code is.
    private static bool HasCommandFailed(string tool, ToolOutcome? outcome) =>
        outcome is not null && ToolAnswer.FromOutcome(outcome, tool, null).Command?.Failure is not null;

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot save a memory of the {Tool} call: {Reason}")]
    private partial void LogRecordFailed(string tool, string reason);
}
