using System.Text.Json;
using Jarvis.Safety;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Each action in the audit log has exactly one Activity row, which names its user.</summary>
internal static class ActivityChecks
{
    /// <summary>The status of an Activity row for each result of a run.</summary>
    private static readonly Dictionary<RunResult, string> Statuses = new()
    {
        [RunResult.Done] = "done",
        [RunResult.PartlyDone] = "partlyDone",
        [RunResult.NothingToDo] = "nothingToDo",
        [RunResult.Failed] = "failed",
        [RunResult.Undone] = "undone",
        [RunResult.Unknown] = "unknown",
    };

    private static readonly string[] RunResults =
    [
        "succeeded",
        "failed",
        "unknown",
        "running",
        "partlyDone",
        "nothingToDo",
        "undone",
    ];
    private static readonly string[] StateChanges = ["guest.started", "guest.stopped", "guest.migrated"];

    public static async Task<IEnumerable<string>> CheckAsync(ConsistencyWorld world, List<string> texts)
    {
        var actions = (await world.ListAsync("/api/audit/actions?limit=1000")).Where(action =>
            action.GetText("tool") is not ""
            && RunResults.Contains(action.GetText("result"))
            && action.GetText("verdict") is not "DENY_STATE"
        );
        var rows = await world.ListAsync("/api/activity?limit=1000");
        texts.AddRange(rows.Select(row => $"{row.GetText("text")} {row.GetText("note")}"));
        List<string> errors = [];
        foreach (var action in actions)
        {
            var id = FindJob(world, action) ?? action.GetText("id");
            var own = rows.FindAll(row =>
                row.GetText("auditId") == id || row.GetProperty("tasks").ListStrings().Contains(action.GetText("upid"))
            );
            var subject = action.GetText("actor")!.Split(':') switch
            {
                ["schedule", ..] => "A schedule of ",
                ["runbook", ..] => action.GetText("decidedBy") is null ? "An automatic fix " : "An approved fix ",
                ["model", var user] => $"The assistant, on behalf of {user}, ",
                ["power-plan", ..] => "The power plan ",
                var parts => $"{parts[^1]} ",
            };
            if (own is not [var only] || !only.GetText("text")!.StartsWith(subject, StringComparison.Ordinal))
            {
                var found = string.Join(" / ", own.Select(row => row.GetText("text")));
                errors.Add($"{action.GetText("tool")} by {action.GetText("actor")} has the Activity rows: {found}");
            }
        }

        errors.AddRange(CheckStatuses(world, rows));

        // Without a fault, only an action changes a guest's state, so the change belongs to the action's row.
        var changes = (await world.ListAsync("/api/events?type=guest&limit=1000"))
            .Where(row => StateChanges.Contains(row.GetText("type")) && !world.Faulted.Contains(row.GetText("target")!))
            .Select(row => $"event/{row.GetProperty("id")}")
            .ToHashSet(StringComparer.Ordinal);
        var separate = rows.Where(row => changes.Contains(row.GetText("id")!) || IsPartOfAction(row));
        return [.. errors, .. separate.Select(row => $"a part of an action has its own row: {row.GetText("text")}")];
    }

    /// <summary>A user with a scope sees no event of another guest, a UPS or a backup server.</summary>
    public static async Task<IEnumerable<string>> CheckScopeAsync(ConsistencyWorld world)
    {
        var hidden = (await world.ListAsync("/api/events?limit=1000"))
            .Where(row => row.GetText("target") is { } target && IsOutsideScope(target))
            .Select(row => row.GetProperty("id").GetInt64())
            .ToHashSet();
        var path = $"/api/activity?cluster={world.Rig.Lab}&general=true&limit=1000";
        return from row in await world.ListAsync(path, ConsistencyWorld.ScopedUser)
            where row.GetProperty("events").EnumerateArray().Any(e => hidden.Contains(e.GetProperty("id").GetInt64()))
            select $"the user with a scope sees the Activity row: {row.GetText("text")}";

        static bool IsOutsideScope(string target) =>
            target.Split('/') is ["ups" or "pbs", ..] or ["guest", not ("100" or "102")];
    }

    /// <summary>A row has the result of its run.</summary>
    private static IEnumerable<string> CheckStatuses(ConsistencyWorld world, List<JsonElement> rows)
    {
        var invoker = world.Rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>().Invoker;
        return from row in rows
            where row.GetText("auditId") is not null && row.GetText("status") is not ("running" or "cancelled")
            let result = invoker.Find(row.GetText("auditId")!)?.Result
            where result is not null && row.GetText("status") != Statuses[result.Value]
            select $"a run that ended as {result} has the Activity row: {row.GetText("status")}, {row.GetText("text")}";
    }

    /// <summary>The steps of a job share its row.</summary>
    private static string? FindJob(ConsistencyWorld world, JsonElement action)
    {
        var audit = world.Rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>().Audit;
        return JsonElement.Parse(audit.Of(action.GetText("id")!)[0].Text!).TryGetProperty("job", out var job)
            ? job.GetString()
            : null;
    }

    private static bool IsPartOfAction(JsonElement row) =>
        row.GetText("auditId") is null
        && row.GetProperty("events")
            .EnumerateArray()
            .Any(e => e.GetText("type") is "run.ended" or "schedule.succeeded" or "schedule.created");
}
