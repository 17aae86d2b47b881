using System.Data.Common;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Intents.Responses;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Memory;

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
    private static readonly string[] NameArguments =
    [
        "guest",
        "node",
        "target_node",
        "storage",
        "disk",
        "add_gib",
        "action",
        "door",
    ];

    /// <summary>Records the write calls that have finished.</summary>
    public async Task RecordAsync(string userName, IReadOnlyList<ChatToolLine> calls)
    {
        foreach (var call in calls)
        {
            if (call.Status is { } status)
            {
                await RecordAsync(userName, call.Name, call.Args, status, call.Verification);
            }
        }
    }

    public async Task RecordAsync(
        string userName,
        string tool,
        JsonElement args,
        ToolStatus status,
        VerificationState? verification
    )
    {
        if (kernel.Invoker.Catalogue.Find(tool) is not { Tier: > Tier.Green } || tool is "remember" or "forget")
        {
            return;
        }

        if (status is not (ToolStatus.Completed or ToolStatus.Failed or ToolStatus.Unknown))
        {
            return;
        }

        var statusText = status switch
        {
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
                    "Done in a conversation"
                ),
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
    public string Describe(string tool, JsonElement args)
    {
        var names = GetNames(args);
        if (names.Count == 0)
        {
            return tool.Replace('_', ' ');
        }

        return CreatePhrase(tool, args, names)?.Imperative
            ?? $"{tool.Replace('_', ' ')} ({string.Join(", ", names.Select(n => n.Value))})";
    }

    /// <summary>Describes a completed call in the past tense: "Backed up cache (103)". Null if it has no phrase.</summary>
    public string? DescribeCompleted(string tool, JsonElement args)
    {
        var names = GetNames(args);
        // "Stopped guests" would not say which guests.
        return names.Count > 0 && tool is not "bulk_guests" && CreatePhrase(tool, args, names) is { } phrase
            ? DisplayFormat.Capitalize(phrase.Past)
            : null;
    }

    private static ActionPhrase? CreatePhrase(string tool, JsonElement args, JsonObject names) =>
        tool switch
        {
            "update_guest" => new("change", $"settings of {names["guest"]}"),
            "create_snapshot" => new("create", $"a snapshot of {names["guest"]}"),
            "rollback_snapshot" => new("roll back", $"{names["guest"]} to a snapshot"),
            "delete_snapshot" => new("delete", $"a snapshot of {names["guest"]}"),
            "restart_service" => new("restart", $"{args.ReadString("service")} on {names["node"]}"),
            "clone_guest" => new("clone", $"{names["guest"]}"),
            _ => ActionPhrase.Create(new(tool, names)),
        };

    private JsonObject GetNames(JsonElement args)
    {
        var names = new JsonObject();
        foreach (var name in NameArguments)
        {
            if (
                args.ValueKind is JsonValueKind.Object
                && args.TryGetProperty(name, out var value)
                && value.ValueKind is JsonValueKind.String or JsonValueKind.Number
            )
            {
                names[name] = name is "guest" ? FormatGuest(value.ToString()) : value.ToString();
            }
        }

        return names;
    }

    // Users know guests by name rather than by VMID.
    private string FormatGuest(string nameOrId) =>
        int.TryParse(nameOrId, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
        && clusters.All.Select(c => c.Current.Guest(vmid)).FirstOrDefault(g => g is not null) is { } guest
            ? ResourceRef.FormatGuest(guest.Name, vmid)
            : nameOrId;

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot save a memory of the {Tool} call: {Reason}")]
    private partial void LogRecordFailed(string tool, string reason);
}
