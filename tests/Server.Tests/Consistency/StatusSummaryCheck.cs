using System.Text.Json;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>The status summary agrees with the problem list, the approvals and the backup coverage.</summary>
internal static class StatusSummaryCheck
{
    public static async Task<IEnumerable<string>> RunAsync(
        ConsistencyWorld world,
        List<JsonElement> problems,
        List<string> texts
    )
    {
        var status = await world.GetAsync("/api/status");
        var scoped = await world.SendAsync(HttpMethod.Get, "/api/status", user: ConsistencyWorld.ScopedUser);
        var scopedProblems = await world.ListAsync("/api/problems", ConsistencyWorld.ScopedUser);
        var approvals = (await world.GetAsync("/api/approvals")).EnumerateArray();
        var critical = problems.Count(problem => problem.GetText("level") is "critical");
        List<(JsonElement Summary, string Field, int Expected)> counts =
        [
            (status, "problems", problems.Count),
            (status, "criticalProblems", critical),
            (status, "pendingApprovals", approvals.Count(approval => approval.GetText("state") is "requested")),
            (scoped, "problems", scopedProblems.Count),
        ];
        var health = status.GetText("health");
        if (health is "healthy")
        {
            var coverage = await world.ListAsync("/api/backups/coverage");
            counts.Add((status, "guestsBackedUp", coverage.Count(guest => guest.GetText("protection") is "ok")));
        }

        texts.Add(status.GetText("summary")!);
        var errors = counts
            .Where(count => GetCount(count.Summary, count.Field) != count.Expected)
            .Select(count =>
                $"the status summary has {count.Summary.GetProperty(count.Field).GetRawText()} {count.Field} instead of {count.Expected}"
            )
            .ToList();
        if ((health is "critical") != (critical > 0) || (health is "healthy" or "checking" && problems.Count > 0))
        {
            errors.Add($"the status summary is {health} with {problems.Count} problems, {critical} of them critical");
        }

        if ((health is "healthy") != (status.GetProperty("problems").GetRawText() is "0"))
        {
            errors.Add($"the status summary is {health} with {status.GetProperty("problems").GetRawText()} problems");
        }

        return errors;
    }

    /// <summary>Null stands for none that is known.</summary>
    private static int GetCount(JsonElement summary, string field) =>
        summary.GetProperty(field) is { ValueKind: JsonValueKind.Number } count ? count.GetInt32() : 0;
}
