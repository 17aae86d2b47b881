using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Server.Cli;

/// <summary>
/// Pauses and narrows the restored schedules, and disables the restored power plans, as in the replaced folder. The
/// accounts do not show that: a user who was demoted can have been promoted again.
/// </summary>
internal sealed class AutomationRevocations(RawDatabase restored, ReplacedData replaced, List<string> changes)
{
    private const string PowerTable = "power_settings";
    private const string PowerKind = "power-settings";

    public void Apply()
    {
        foreach (var schedule in RawSchedules.Read(restored))
        {
            if (replaced.Schedules.Find(other => other.Matches(schedule, "id")) is { } current)
            {
                KeepPaused(schedule, current);
                KeepNarrowerScope(schedule, current);
            }
        }

        foreach (var document in restored.ReadDocuments(PowerKind))
        {
            KeepPlanDisabled(document.GetText("id"), document.GetText("json"), reason =>
                restored.SetDocumentField(document, "$.plan.disabledReason", reason)
            );
        }

        foreach (var row in restored.ReadTable(PowerTable))
        {
            KeepPlanDisabled(row.GetText("cluster"), row.GetText("document"), reason =>
                restored.Run(
                    "UPDATE power_settings SET document = json_set(document, '$.plan.disabledReason', $1) WHERE cluster = $0",
                    row["cluster"],
                    reason
                )
            );
        }
    }

    private static JsonNode? ReadPlan(string? settings) => settings is null ? null : JsonNode.Parse(settings)?["plan"];

    private string? FindReplacedSettings(string cluster) =>
        replaced.GetDocuments(PowerKind).Find(row => row.GetText("id") == cluster)?.GetText("json")
        ?? replaced.GetRows(PowerTable).Find(row => row.GetText("cluster") == cluster)?.GetText("document");

    private void KeepPaused(RawRow schedule, RawRow current)
    {
        // In an older folder, the schedule can have been resumed since.
        if (replaced.IsNewer && current.GetNumber("paused") != 0 && schedule["next_run_at"] is not null)
        {
            RawSchedules.Pause(restored, schedule);
            changes.Add($"Paused a schedule of {schedule.GetText("owner")}.");
        }
    }

    private void KeepNarrowerScope(RawRow schedule, RawRow current)
    {
        var scope = AccessScope.FromJson(schedule["scope"] as string);
        var narrowed = AccessScope.Intersect(scope, AccessScope.FromJson(current["scope"] as string));
        if (narrowed is not null && narrowed != scope && RawSchedules.TrySetScope(restored, schedule, narrowed))
        {
            changes.Add($"Narrowed the scope of a schedule of {schedule.GetText("owner")} ({narrowed}).");
        }
    }

    private void KeepPlanDisabled(string cluster, string settings, Action<string> disable)
    {
        var plan = ReadPlan(settings);
        if (plan is null || plan["disabledReason"] is not null)
        {
            return;
        }

        var current = ReadPlan(FindReplacedSettings(cluster));
        var isSamePlan = JsonNode.DeepEquals(plan["createdAt"], current?["createdAt"]);
        if ((isSamePlan ? (string?)current?["disabledReason"] : DescribeLostRights(plan)) is { } reason)
        {
            disable(reason);
            changes.Add($"Disabled the power plan of {cluster}. {reason}");
        }
    }

    /// <summary>For a plan that was removed or replaced since. Call it after <see cref="AccountRevocations"/>.</summary>
    private string? DescribeLostRights(JsonNode plan)
    {
        var owner = (string?)plan["owner"];
        var isAdmin = restored.Query("SELECT 1 FROM accounts WHERE name = $0 AND lower(role) = 'admin'", owner).Any();
        return isAdmin ? null : $"{owner} is no longer an administrator. Set up the power plan again.";
    }
}
