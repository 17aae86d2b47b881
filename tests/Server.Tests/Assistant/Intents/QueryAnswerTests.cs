using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Answers;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Capacity;
using Jarvis.Server.Tests.Assistant.Matching;

namespace Jarvis.Server.Tests.Assistant.Intents;

/// <summary>The words that a query accounts for also change its answer.</summary>
public sealed class QueryAnswerTests
{
    private const long GiB = 1L << 30;

    [Fact]
    public void A_negated_node_lists_the_guests_on_the_other_nodes()
    {
        var rows = Lab.Clusters[0]
            .Guests.Select(g => new
            {
                cluster = "lab",
                g.Vmid,
                g.Node,
                status = g.Status.ToString().ToLowerInvariant(),
            });

        Assert.Equal(
            "Containers not on pve1 (2): plex (running on pve2) and jellyfin (stopped on pve3).",
            Answer("which containers are not on pve1", new { items = rows }, new { items = rows })
        );
    }

    [Fact]
    public void A_guest_whose_config_cannot_be_read_is_named_and_not_counted() =>
        Assert.Equal(
            "Containers not set to start at boot (1 of 2): jellyfin. Could not read pihole.",
            Answer(
                "which containers dont start on boot",
                new { settings = new { onboot = "1" } },
                new { settings = new { cores = "2" } },
                null
            )
        );

    [Fact]
    public void A_capacity_question_compares_the_size_with_the_free_memory_of_each_node()
    {
        var placement = new GuestPlacement([
            new("lab", "pve1", true) { AvailableMemoryBytes = 32 * GiB },
            new("lab", "pve2", false) { Problems = ["only 8 GiB of memory available"] },
            new("lab", "pve3", null),
        ]);

        Assert.Equal(
            "A guest with 16 GiB of memory fits on pve1 (32 GiB available). It does not fit on pve2 (only 8 GiB of "
                + "memory available). No data for pve3. Disk space was not checked.",
            Answer("can I fit a 16 GB VM anywhere?", placement)
        );
    }

    [Fact]
    public async Task A_node_loss_question_reports_quorum_and_the_outcome_for_each_guest()
    {
        object[] guests =
        [
            new
            {
                name = "web",
                outcome = "restarts",
                target = "pve2",
            },
            new
            {
                name = "dns",
                outcome = "down",
                reason = "not managed by HA",
            },
        ];

        Assert.Equal(
            "If pve1 fails, the cluster keeps quorum (2 of 2 required votes). HA restarts web on pve2. "
                + "Down: dns (not managed by HA).",
            Answer(
                await MatchLab.ResolveWithoutPreambleAsync("what would happen if pve1 died?"),
                new
                {
                    node = "pve1",
                    quorate = true,
                    remainingVotes = 2,
                    requiredVotes = 2,
                    guests,
                }
            )
        );
    }

    [Fact]
    public void A_ranking_of_containers_leaves_out_the_vms()
    {
        object[] guests = [Guest("100", "web", 8), Guest("103", "plex", 2), Guest("105", "pihole", 1)];

        Assert.Equal(
            "plex uses the most memory: 2 GiB (50%). Next: pihole with 1 GiB (50%).",
            Answer("which container uses the most memory", new { items = guests })
        );

        static object Guest(string id, string name, long gibibytes) =>
            new
            {
                cluster = "lab",
                id,
                name,
                status = "running",
                memoryBytes = gibibytes * GiB,
                memoryFraction = 0.5,
            };
    }

    [Theory]
    [InlineData("104", "no space left.")]
    [InlineData("1040", "no error for jellyfin.")]
    [InlineData("", "no error for jellyfin.")]
    public void An_error_without_a_guest_counts_only_in_the_guests_own_task(string id, string expected)
    {
        var message = new Utterance("is jellyfin running?", Lab.Clusters);
        var calls = Assert.IsType<Intent.ToolCalls>(IntentParser.Parse(message, DialogueContext.Empty, Lab.Now));
        var upid = $"UPID:pve1:00001234:00005678:6560A000:vzdump:{id}:root@pam:";
        string[] lines = ["ERROR: no space left"];

        var text = TaskQuery.DescribeCauses(calls, [Result("get_task_log", new { upid, lines })], Lab.Clusters);

        Assert.EndsWith(expected, text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_failed_backup_is_explained_from_the_log_of_the_backup_tasks_in_the_period()
    {
        var calls = Resolve("why did the backup on pve2 fail today?");
        object[] tasks = [Task("a", "qmstart", 1), Task("b", "vzdump", 2), Task("c", "vzdump", 48)];

        var lookup = TaskQuery.Continue(
            calls,
            [Result(calls.Requests[0].Tool, new { items = tasks })],
            DemoLab.Clusters,
            Lab.Now
        );

        Assert.Equal("pve2", calls.Requests[0].Arguments["node"]!.ToString());
        Assert.Equal("b", Assert.Single(lookup!.Requests).Arguments["upid"]!.ToString());
        string[] lines = ["INFO: starting", "ERROR: Backup of VM 102 failed - no space left", "TASK ERROR: job errors"];
        Assert.Equal(
            "1 failed backup task in that period: vzdump on pve2 2 hours ago (job errors). "
                + "Log of the latest failed task: Backup of VM 102 (nas) failed - no space left.",
            TaskQuery.DescribeCauses(lookup, [Result("get_task_log", new { cluster = "lab", lines })], Lab.Clusters)
        );

        static object Task(string upid, string type, int hoursAgo) =>
            new
            {
                cluster = "lab",
                node = "pve2",
                upid,
                type,
                description = type,
                startedAt = Lab.Now.AddHours(-hoursAgo),
                endedAt = Lab.Now.AddHours(-hoursAgo),
                exitStatus = "job errors",
            };
    }

    [Fact]
    public void Two_questions_in_one_message_get_two_answers() =>
        Assert.Equal(
            "web is on pve1. db has no snapshots.",
            Answer(
                "where is web, and does db have snapshots?",
                new
                {
                    name = "web",
                    node = "pve1",
                    status = "running",
                },
                Array.Empty<object>()
            )
        );

    [Theory]
    [InlineData("which vms are stopped", "debian-13-cloud (template)")]
    [InlineData("got any templates", "Guest templates: debian-13-cloud (")]
    public void A_vm_template_is_listed_as_a_template(string question, string expected)
    {
        var calls = Assert.IsType<Intent.ToolCalls>(DemoLab.Resolve(question));
        var template = DemoLab.Clusters[0].Guests.Single(g => g.Name == "debian-13-cloud");
        var row = new
        {
            cluster = "homelab",
            template.Vmid,
            template.Name,
            status = "stopped",
        };
        object[] items = calls.Topic is Topic.Content ? [] : [row];

        var answer = new ResponseFormatter(calls, Lab.Now).Format([
            .. calls.Requests.Select(c => Result(c.Tool, new { items })),
        ]);

        Assert.Contains(expected, answer, StringComparison.Ordinal);
    }

    private static Intent.ToolCalls Resolve(string question) =>
        Assert.IsType<Intent.ToolCalls>(
            IntentParser.Parse(new(question, Lab.Clusters), DialogueContext.Empty, Lab.Now)
        );

    private static string Answer(string question, params object?[] results) => Answer(Resolve(question), results);

    private static string Answer(Intent.ToolCalls calls, params object?[] results)
    {
        Assert.Equal(results.Length, calls.Requests.Count);
        return new ResponseFormatter(calls, Lab.Now).Format([
            .. calls.Requests.Zip(results, (call, result) => Result(call.Tool, result)),
        ]);
    }

    private static ToolAnswer Result(string tool, object? result) =>
        new()
        {
            Tool = tool,
            Status = result is null ? ToolStatus.Failed : ToolStatus.Completed,
            Verdict = "ALLOW",
            AuditId = "",
            Tier = Tier.Green,
            Result = result is null ? null : JsonSerializer.SerializeToElement(result, JsonSerializerOptions.Web),
        };
}
