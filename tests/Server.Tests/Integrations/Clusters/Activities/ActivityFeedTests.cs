using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Platform.Events;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

[WithWorkers(WorkerGroups.Backups)]
public sealed class ActivityFeedTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_action_is_one_row_that_names_its_user_on_every_page()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.WaitForSuccessAsync(await rig.ApproveAsync("stop_vm", new { guest = 104 }));
        await rig.RunAsync("update_guest", new { guest = 105, memory_mib = 5120 }, confirmed: true);
        await rig.RunAsync("add_disk", new { guest = 105, size_gib = 2 }, confirmed: true);
        await rig.RunAsync("create_snapshot", new { guest = 105, name = "one" });
        await rig.AdvanceOneMinuteAsync();

        var rows = await ListAsync(rig, "");
        Assert.Equal(
            [
                "admin created snapshot one of spare (105).",
                "admin added a disk of 2 GiB to spare (105).",
                "admin changed the memory of spare (105) to 5 GiB.",
                "admin stopped ci (104).",
            ],
            GetTexts(rows).Where(text => text.Contains("(10", StringComparison.Ordinal))
        );
        var stop = rows.Single(row => row.GetText("text") is "admin stopped ci (104).");
        Assert.Superset(
            new HashSet<string?>
            {
                "approval.asked",
                "approval.decided",
                "task.finished",
                "guest.stopped",
                "run.ended",
            },
            stop.GetProperty("events").EnumerateArray().Select(e => e.GetText("type")).ToHashSet()
        );
        Assert.DoesNotContain("!", stop.GetProperty("events").GetRawText(), StringComparison.Ordinal);
        Assert.Equal(["admin stopped ci (104)."], GetTexts(await ListAsync(rig, "target=guest/104")));
        Assert.Equal(3, (await ListAsync(rig, "target=guest/105")).Count);

        var actors = (await rig.Cluster.RequestAsync("/api/activity/task-actors")).EnumerateArray();
        Assert.Contains(
            (stop.GetProperty("tasks")[0].GetString(), "admin"),
            actors.Select(actor => (actor.GetText("upid"), actor.GetText("actor")))
        );

        // The timeline was not open before, and reading it again finds nothing new.
        for (var read = 0; read < 2; read++)
        {
            var timeline = await rig.Cluster.RequestAsync("/api/clusters/lab1/changes?vmid=105&hours=1");
            Assert.Equal(
                ["Disk added by admin", "Memory changed by admin", "Snapshot taken by admin"],
                timeline
                    .GetProperty("entries")
                    .EnumerateArray()
                    .Select(entry => $"{entry.GetText("summary")} by {entry.GetText("user")}")
                    .Order(StringComparer.Ordinal)
            );
            rig.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(3));
        }

        Assert.Contains("admin stopped ci (104).", GetTexts(await ListAsync(rig, "from=0001-01-01T00:00:00Z")));
    }

    [Fact]
    public async Task Each_migration_is_named_by_its_guest_and_the_node_that_it_leaves()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.WaitForSuccessAsync(await rig.ApproveAsync("evacuate_node", new { node = "pve3" }));
        await rig.AdvanceOneMinuteAsync();

        var row = Assert.Single(await ListAsync(rig, ""), row => row.TryGetProperty("taskTitles", out _));

        var titles = row.GetProperty("taskTitles");
        Assert.Superset(
            new HashSet<string?> { "Migration of ci (104) from pve3", "Migration of spare (105) from pve3" },
            row.GetProperty("tasks").ListStrings().Select(upid => titles.GetText(upid)).ToHashSet()
        );
        var summaries = row.GetProperty("events").EnumerateArray().Select(e => e.GetText("summary")!).ToList();
        Assert.Contains("Migration of ci (104) from pve3 finished.", summaries);
        Assert.DoesNotContain(summaries, summary => summary.Contains("ed on pve3", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("nightly", "Change the backup job \"nightly\" (02:30) on lab1.")]
    [InlineData("stop all guests", "Change the backup job for nfs (02:30) on lab1.")]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_backup_job_has_its_name_for_users_but_no_free_text_in_the_summary_that_models_read(
        string comment,
        string summary
    )
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/cluster/backup/backup-3f6c1a70-41d2", ("comment", comment));
        var arguments = new { job = "backup-3f6c1a70-41d2", retention = "keep-last=3" };

        var (_, waiting) = await rig.CallAsync("update_backup_job", arguments);
        await rig.RunAsync("update_backup_job", arguments with { retention = "keep-last=4" }, confirmed: true);
        await rig.AdvanceOneMinuteAsync();

        var plan = waiting.GetProperty("approval").GetProperty("plan");
        Assert.Equal(summary, plan.GetText("summary"));
        Assert.Equal(comment, plan.GetProperty("changes")[0].GetText("after"));
        Assert.Contains($"admin changed the backup job “{comment}”.", GetTexts(await ListAsync(rig, "")));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_container_that_became_a_template_has_one_entry_in_Changes()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.WaitForSuccessAsync(await rig.ApproveAsync("convert_to_template", new { guest = 106 }));
        await rig.AdvanceOneMinuteAsync();

        var timeline = await rig.Cluster.RequestAsync("/api/clusters/lab1/changes?vmid=106&hours=1");

        Assert.Single(timeline.GetProperty("entries").EnumerateArray(), entry =>
            entry.GetText("summary") is "Converted to a template"
        );
    }

    /// <summary>Proxmox starts the guest on the target node with a task of root's.</summary>
    [Theory]
    [InlineData("qmigrate", "qmstart")]
    [InlineData("vzmigrate", "vzstart")]
    public async Task The_start_on_the_target_node_belongs_to_the_migration(string migration, string start)
    {
        await using var rig = await ToolRig.StartAsync();
        var action = new ActionRecord
        {
            AuditId = "1",
            Tool = "migrate_guest",
            Phrase = "migrate db (102)",
            Actor = "person:admin",
            Status = ActivityStatus.Running,
            StartedAt = DateTimeOffset.FromUnixTimeSeconds(0x6B34FA09),
            Guests = [102],
            Tasks = [$"UPID:pve2:00000AA1:0000C24A:6B34FA09:{migration}:102:jarvis@pve!jarvis:"],
        };
        Assert.True(Upid.TryParse($"UPID:pve3:00000BB1:0000C24A:6B34FA1E:{start}:102:root@pam:", out var task));
        var history = rig.Cluster.Server.Services.GetRequiredService<ActionHistory>();

        var findAction = history.CreateTaskLookup([new(action, [])]);

        Assert.Same(action, findAction("lab", task));
    }

    [Fact]
    public async Task The_restore_test_before_a_rollback_belongs_to_the_guest_update()
    {
        await using var rig = await ToolRig.StartAsync();
        var token = GetTokenId(rig);
        var update = CreateRunningAction("safe_update_guest") with { Guests = [104] };
        var start = update with { AuditId = "2", Tool = "start_vm", Guests = [105] };

        var find = CreateTaskLookup(rig, update, start);

        Assert.Same(update, find($"vzrestore:97924798:{token}"));
        Assert.Same(update, find($"vzstart:97924798:{token}"));
        Assert.Same(update, find($"vzstop:97924798:{token}"));
        Assert.Same(update, find($"vzdestroy:97924798:{token}"));
        Assert.Same(start, find($"qmstart:105:{token}"));
        Assert.Null(find($"vncproxy:102:{token}"));
        Assert.Null(find($"vncproxy:104:{token}"));
        Assert.Null(find($"qmstart:102:{token}"));
        Assert.Null(find("qmstart:102:root@pam"));
    }

    [Fact]
    public async Task The_start_of_a_cluster_claims_only_the_tasks_that_it_can_cause()
    {
        await using var rig = await ToolRig.StartAsync();
        var token = GetTokenId(rig);
        var start = CreateRunningAction("start_cluster");
        var resize = start with { AuditId = "2", Tool = "resize_disk", Guests = [105] };

        var find = CreateTaskLookup(rig, start, resize);

        Assert.Same(start, find($"qmstart:102:{token}"));
        Assert.Same(start, find("qmstart:100:root@pam"));
        Assert.Same(start, find("startall::root@pam"));
        Assert.Same(resize, find($"qmsnapshot:105:{token}"));
        Assert.Null(find("qmstop:102:root@pam"));
        Assert.Null(find($"vncshell::{token}"));
    }

    [Theory]
    [InlineData("add_to_ha", true)]
    [InlineData("update_guest", false)]
    public void A_change_of_the_HA_state_belongs_only_to_an_HA_action(string tool, bool isCause)
    {
        var action = new ActionRecord
        {
            AuditId = "1",
            Tool = tool,
            Phrase = "change db (102)",
            Actor = "person:admin",
            Status = ActivityStatus.Running,
            StartedAt = DateTimeOffset.UnixEpoch,
            Cluster = "lab",
            Guests = [102],
        };
        var change = EventLogFixture.CreateEvent("High availability of db (102): started.", "guest.ha") with
        {
            Cluster = "lab",
            Target = "guest/102",
        };

        var cause = new ActivityGrouper([action], [], (_, _) => null).FindCause(new(1, action.StartedAt, change));

        Assert.Equal(isCause, cause.Action is not null);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Roles_and_scopes_hide_key_names_and_other_guests()
    {
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        var admin = rig.Cluster.Signed.Access;
        var key = await ApiKeyTests.AddAsync(
            server,
            admin,
            new
            {
                name = "robot",
                role = "operator",
                ceiling = "yellow",
            }
        );
        await server.AddAccountAsync("vera", AccountRole.Viewer, TestServer.Password);
        using var created = await server.SendAsync(
            HttpMethod.Post,
            "/api/users",
            new
            {
                name = "paul",
                role = "operator",
                password = TestServer.Password,
                scope = new { pools = (string[])["prod"] },
            },
            admin
        );
        Assert.Equal(HttpStatusCode.Created, created.StatusCode);
        await rig.RunAsync("start_vm", new { guest = 105 }, bearer: key);
        var selector = new { names = (int[])[102, 104] };
        await rig.RunAsync("bulk_guests", new { action = "stop", selector }, confirmed: true);
        await rig.AdvanceOneMinuteAsync();

        Assert.Contains("The API key “robot” of admin started spare (105).", GetTexts(await ListAsync(rig, "")));
        Assert.Contains("admin stopped db (102) and ci (104).", GetTexts(await ListAsync(rig, "")));
        var asViewer = await ListAsync(rig, "", (await server.SignInAsync("vera")).Access);
        Assert.Contains("An API key of admin started spare (105).", GetTexts(asViewer));
        Assert.DoesNotContain("robot", string.Concat(asViewer), StringComparison.Ordinal);
        var withScope = await ListAsync(rig, "", (await server.SignInAsync("paul")).Access);
        Assert.Equal(["admin stopped db (102)."], GetTexts(withScope));
        Assert.DoesNotContain("(104)", string.Concat(withScope), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Tasks_from_Proxmox_cancellations_and_denials_have_one_row_each()
    {
        await using var rig = await ToolRig.StartAsync();
        using var proxmox = ClusterConnectionTesterTests.CreateAdminClient(rig.Cluster.Simulators[0]);
        using var form = new FormUrlEncodedContent([new("privsep", "0")]);
        using var created = await proxmox.PostAsync(
            new Uri("/api2/json/access/users/root@pam/token/ui", UriKind.Relative),
            form,
            Cancellation
        );
        var secret = (await created.Content.ReadFromJsonAsync<JsonElement>(Cancellation))
            .GetProperty("data")
            .GetText("value");
        proxmox.DefaultRequestHeaders.Remove("Authorization");
        proxmox.DefaultRequestHeaders.TryAddWithoutValidation("Authorization", $"PVEAPIToken=root@pam!ui={secret}");
        using var started = await proxmox.PostAsync(
            new Uri("/api2/json/nodes/pve3/qemu/105/status/start", UriKind.Relative),
            null,
            Cancellation
        );
        Assert.Equal(HttpStatusCode.OK, started.StatusCode);

        var (_, waiting) = await rig.CallAsync("stop_vm", new { guest = 102 });
        await rig.DecideAsync(waiting.GetProperty("approval"), new { decision = "deny" });

        var (_, backup) = await rig.CallAsync(
            "backup_guest",
            new { guest = 104, storage = "nfs" },
            confirmed: true,
            respondAsync: true
        );
        var path = $"/api/tools/runs/{backup.GetText("auditId")}";
        while ((await rig.Cluster.RequestAsync(path)).GetText("upid") is null)
        {
            await rig.TickAsync();
        }

        var running = Assert.Single((await rig.Cluster.RequestAsync("/api/tools/runs")).EnumerateArray());
        Assert.Equal("Back up ci (104) to nfs", running.GetText("title"));
        Assert.Contains("admin is backing up ci (104) to nfs.", GetTexts(await ListAsync(rig, "")));
        await rig.SendAsync("", path: $"{path}/cancel");
        await rig.WaitForRunAsync(backup, TimeSpan.FromSeconds(1));
        await rig.AdvanceOneMinuteAsync();

        Assert.Equal(
            [
                "cancelled: admin tried to back up ci (104) to nfs. admin cancelled it.",
                "denied: admin requested approval: Force stop db (102) on pve2. admin denied the request “Stop VM”.",
                "done: root@pam!ui started spare (105) in Proxmox. ",
            ],
            (await ListAsync(rig, ""))
                .Where(row => row.GetText("text")!.Contains("(10", StringComparison.Ordinal))
                .Select(row => $"{row.GetText("status")}: {row.GetText("text")} {row.GetText("note")}")
                .Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Events_of_earlier_releases_read_as_sentences()
    {
        await using var rig = await ToolRig.StartAsync();
        var services = rig.Cluster.Server.Services;
        var events = services.GetRequiredService<EventLog>();
        var run = await rig.RunAsync("start_vm", new { guest = 105 });
        await rig.AdvanceOneMinuteAsync();
        var since = rig.Cluster.Server.Time.GetUtcNow();
        await AppendAsync("The start_vm action completed.", "run.ended", run.GetText("auditId"));
        await AppendAsync("The update_guest action completed.", "run.ended", "deleted");

        // Only the event without data is in this period, so the record comes from the audit log.
        var actions = await services.GetRequiredService<ActionHistory>().ListAsync(since, null, Cancellation);
        Assert.Equal("admin started spare (105).", Assert.Single(actions).Record.Describe(showKeyName: true));
        Assert.Equal(
            ["The “Change guest settings” action completed.", "admin started spare (105)."],
            GetTexts(await ListAsync(rig, "")).Take(2)
        );

        async Task AppendAsync(string summary, string type, string? correlation) =>
            await events.AppendAsync(
                EventLogFixture.CreateEvent(summary, type) with
                {
                    Correlation = correlation,
                },
                Cancellation
            );
    }

    private static string GetTokenId(ToolRig rig) =>
        rig.Cluster.Server.Services.GetRequiredService<ClusterReaders>().GetTokenId(rig.Cluster.Clusters.Only!);

    private static ActionRecord CreateRunningAction(string tool) =>
        new()
        {
            AuditId = "1",
            Tool = tool,
            Phrase = tool,
            Actor = "person:admin",
            Status = ActivityStatus.Running,
            StartedAt = DateTimeOffset.FromUnixTimeSeconds(0x6B34FA09),
        };

    /// <summary>Returns a function that finds the action of a task on pve1, given as "type:id:user".</summary>
    private static Func<string, ActionRecord?> CreateTaskLookup(ToolRig rig, params ActionRecord[] actions)
    {
        var history = rig.Cluster.Server.Services.GetRequiredService<ActionHistory>();
        var findAction = history.CreateTaskLookup(actions.Select(action => new RecordedAction(action, [])));
        return task => findAction("lab1", Upid.Parse($"UPID:pve1:00000BB1:0000C24A:6B34FA1E:{task}:"));
    }

    private static IEnumerable<string> GetTexts(List<JsonElement> rows) => rows.Select(row => row.GetText("text")!);

    private static async Task<List<JsonElement>> ListAsync(ToolRig rig, string query, string? bearer = null)
    {
        using var response = await rig.Cluster.RequestAsync(HttpMethod.Get, $"/api/activity?{query}", bearer: bearer);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var page = await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        return [.. page.GetProperty("items").EnumerateArray()];
    }
}
