using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Answers;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Tests.Assistant.Intents;

public sealed class AnswerTotalsTests
{
    // The first 200 rows, which are all that a tool returns, are running.
    private static readonly CountedRows<Guest> Guests = CountedRows.Create(
        Enumerable.Range(0, 814).Select(i => new Guest($"vm{i}", i < 700 ? "running" : "stopped", "vm")).ToList(),
        [],
        guest => guest.Status
    );

    [Fact]
    public void The_running_count_includes_omitted_rows()
    {
        Assert.Equal("814 VMs, 700 running.", Answer("get_vms", Topic.Count, Guests));
        Assert.Equal(
            "There are 814 guests, 700 of them running.",
            Answer("get_cluster_resources", Topic.Count, Guests)
        );
    }

    [Fact]
    public void A_list_counts_omitted_rows()
    {
        Assert.EndsWith(" and 794 more.", Answer("get_vms", default, Guests), StringComparison.Ordinal);
        var byStatus = Answer("get_cluster_resources", default, Guests);
        Assert.StartsWith("814 guests: 700 running (vm0, ", byStatus, StringComparison.Ordinal);
        Assert.EndsWith(" vm29 and 670 more) and 114 stopped.", byStatus, StringComparison.Ordinal);
    }

    [Fact]
    public void A_ranking_of_some_rows_says_so() =>
        Assert.EndsWith(
            "This covers only 200 of 814 entries.",
            Answer("get_cluster_resources", Topic.Ranking, Guests),
            StringComparison.Ordinal
        );

    [Fact]
    public void The_list_of_guests_without_a_backup_adds_up_to_the_total()
    {
        var report = new { withoutBackup = Guests.Items, withoutNotShown = Guests.NotShown };

        var answer = Answer("get_backups", Topic.NoBackup, report);

        Assert.StartsWith("814 guests have no backup: ", answer, StringComparison.Ordinal);
        Assert.EndsWith(" vm19 and 794 more.", answer, StringComparison.Ordinal);
    }

    [Fact]
    public void A_full_page_of_failed_tasks_is_a_lower_bound()
    {
        var page = new
        {
            items = Enumerable.Repeat(new { description = "backup", startedAt = Lab.Now }, 50),
            more = true,
        };

        var answer = Answer("get_recent_tasks", Topic.FailedTasks, page);

        Assert.StartsWith("At least 50 tasks failed: ", answer, StringComparison.Ordinal);
    }

    [Fact]
    public void The_list_of_unreachable_nodes_is_limited()
    {
        var rows = Guests with
        {
            Unread = [.. Enumerable.Range(1, 100).Select(i => new UnreadSource($"pve{i}", "Offline."))],
        };

        Assert.EndsWith("pve5: Offline. And 95 more.", Answer("get_vms", Topic.Count, rows), StringComparison.Ordinal);
    }

    private static string Answer(string tool, Topic topic, object result)
    {
        var calls = new Intent.ToolCalls([new(tool, new())], topic, IsExact: true);
        var answer = new ToolAnswer
        {
            Tool = tool,
            Status = ToolStatus.Completed,
            Verdict = "ALLOW",
            AuditId = "",
            Tier = Tier.Green,
            Result = JsonSerializer.SerializeToElement(result, JsonSerializerOptions.Web),
        };
        return new ResponseFormatter(calls, Lab.Now).Format([answer]);
    }

    private sealed record Guest(string Name, string Status, string Type);
}
