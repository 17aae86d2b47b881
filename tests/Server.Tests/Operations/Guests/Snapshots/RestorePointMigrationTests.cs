using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Tests.Operations.Guests;

/// <summary>What release 0.4.0 has stored comes under the rule for restore points.</summary>
public sealed class RestorePointMigrationTests : IDisposable
{
    private readonly SqliteConnection _connection = new("Data Source=:memory:");

    public RestorePointMigrationTests()
    {
        _connection.Open();
        var earlier = AppDbMigrator.Migrations.TakeWhile(m =>
            !m.Id.EndsWith("_RestorePoints", StringComparison.Ordinal)
        );
        AppDbMigrator.Migrate(_connection, [.. earlier], TimeProvider.System);
    }

    public void Dispose() => _connection.Dispose();

    [Fact]
    public void Only_the_restore_points_that_no_repair_needs_get_an_expiry()
    {
        _connection.Run(
            """
            INSERT INTO managed_snapshots (cluster, vmid, name, snap_time, schedule_id, created_at)
            SELECT 'lab', 1, column1, 1, column2, 1
            FROM (VALUES ('a', NULL), ('b', NULL), ('c', NULL), ('d', NULL), ('e', NULL), ('f', NULL), ('g', 'nightly'),
                ('h', NULL));
            INSERT INTO guest_updates (id, audit_id, cluster, started_at, document)
            SELECT randomblob(16), '', 'lab', 1, json_object('vmid', 1, 'state', column1, column2, column3, 'gap', column4)
            FROM (VALUES ('updated', 'snapshot', 'a', NULL), ('failed', 'snapshot', 'b', NULL), ('updated', 'snapshot', 'c', 'x'),
                ('updated', 'backup', 'nfs:1', NULL), ('unknown', 'backup', 'nfs:2', NULL),
                ('notVerified', 'snapshot', 'h', 'shop could not be compared'));
            INSERT INTO guest_changes (id, cluster, vmid, audit_id, started_at, document, blocks, output)
            SELECT randomblob(16), 'lab', 1, '', 1, json_object('state', 'notVerified', 'snapshot', column1),
                json_array(json_object('title', column2)), ''
            FROM (VALUES ('d', 'Edit /etc/hosts'), ('e', 'Script (sh -e, as root)'))
            """
        );

        var points = Migrate(
            "SELECT group_concat(concat(name, '=', outcome, iif(expires_at > created_at, '+', '')), ' ' ORDER BY name) FROM managed_snapshots"
        );

        Assert.Equal("a=1+ b=0 c=0 d=2+ e=3+ f=3+ g=0 h=3+ nfs:1=1+ nfs:2=0", points);
    }

    [Fact]
    public void A_failure_before_a_verified_update_is_superseded()
    {
        _connection.Run(
            """
            INSERT INTO managed_snapshots (cluster, vmid, name, snap_time, created_at)
            VALUES ('lab', 1, 'a', 1, 1), ('lab', 1, 'b', 2, 2), ('lab', 1, 'c', 3, 3);
            INSERT INTO guest_updates (id, audit_id, cluster, started_at, document)
            SELECT randomblob(16), '', 'lab', 1, json_object('vmid', 1, 'state', column1, 'snapshot', column2)
            FROM (VALUES ('failed', 'a'), ('updated', 'b'), ('failed', 'c'))
            """
        );

        Assert.Equal("c", Migrate("SELECT group_concat(name) FROM managed_snapshots WHERE expires_at IS NULL"));
    }

    [Theory]
    [InlineData(
        "upgrade_container",
        """{"guest":101,"refresh":true,"replace_snapshots":true}""",
        "safe_update_guest",
        """{"guest":101,"reboot":false}"""
    )]
    [InlineData(
        "safe_update_guest",
        """{"guest":101,"apt_only":true,"delete_snapshot":true,"scheduled_comparison":false}""",
        "safe_update_guest",
        """{"guest":101}"""
    )]
    [InlineData(
        "maintain_node",
        """{"node":"pve1","delete_snapshots":false}""",
        "maintain_node",
        """{"node":"pve1"}"""
    )]
    [InlineData(
        "upgrade_node",
        """{"node":"pve1","refresh":true}""",
        "upgrade_node",
        """{"node":"pve1","refresh":true}"""
    )]
    public void A_scheduled_call_is_converted_also_as_the_step_of_a_job(
        string tool,
        string args,
        string newTool,
        string newArgs
    )
    {
        AddSchedule("call", Approve(tool, args));
        AddSchedule("job", ApproveJob(("start_vm", "{}"), ("expire_safety_snapshots", "{}"), (tool, args)));
        AddSchedule("cleanup", Approve("expire_safety_snapshots", "{}"));
        AddSchedule("cleanup job", ApproveJob(("expire_safety_snapshots", "{}")));

        var stored = Migrate(
            "SELECT json_group_array(json_array(json ->> 'tool', json -> 'approval') ORDER BY id) FROM documents WHERE kind = 'schedule'"
        );

        var expected = new JsonArray(
            new JsonArray(newTool, Approve(newTool, newArgs)),
            new JsonArray("run_job", ApproveJob(("start_vm", "{}"), (newTool, newArgs)))
        );
        Assert.Equal(expected.ToJsonString(), JsonNode.Parse(stored)!.ToJsonString());
    }

    [Theory]
    [InlineData("[1,2]", null, """["may roll back 1","may roll back 2"]""")]
    [InlineData("[1,2]", """["may roll back 1","never roll back 2"]""", """["may roll back 1"]""")]
    [InlineData("[]", """["never roll back 1"]""", "[]")]
    public void A_schedule_gets_no_rollback_that_its_approver_ruled_out(string listed, string? binds, string expected)
    {
        var approval = Approve("safe_update_guest", $$"""{"scheduled_rollback":{{listed}}}""");
        approval["binds"] = binds is null ? null : JsonNode.Parse(binds);
        AddSchedule("call", approval);

        Assert.Equal(expected, Migrate("SELECT json -> '$.approval.binds' FROM documents WHERE kind = 'schedule'"));
    }

    [Theory]
    [InlineData(
        "tool: upgrade_container\nargs: {guest: 1, refresh: true}",
        "tool: safe_update_guest\nargs: {guest: 1}"
    )]
    [InlineData("args:\n  delete_snapshots: true\n  guest: 1", "args:\n  \n  guest: 1")]
    [InlineData("tool: upgrade_node\nargs: {refresh: true}", "tool: upgrade_node\nargs: {refresh: true}")]
    public void A_runbook_is_converted(string yaml, string expected)
    {
        _connection.Run(
            "INSERT INTO custom_runbooks (name, yaml, updated_by, updated_at) VALUES ('a', $0, '', 1)",
            yaml
        );

        Assert.Equal(expected, Migrate("SELECT json ->> 'yaml' FROM documents WHERE kind = 'custom-runbook'"));
    }

    private static JsonObject Approve(string tool, string arguments) =>
        new() { ["tool"] = tool, ["arguments"] = arguments };

    private static JsonObject ApproveJob(params (string Tool, string Args)[] steps)
    {
        var calls = steps.Select(step => new { tool = step.Tool, args = JsonElement.Parse(step.Args) });
        var approval = Approve("run_job", JsonSerializer.Serialize(new { steps = calls }));
        approval["steps"] = new JsonArray([.. steps.Select(step => Approve(step.Tool, step.Args))]);
        return approval;
    }

    private void AddSchedule(string id, JsonObject approval) =>
        _connection.Run(
            """
            INSERT INTO schedules (id, tool, approval, owner, cluster, targets, schedule, time_zone, created_at, paused)
            VALUES ($0, $1, $2, '', '', '', '', '', 1, 0)
            """,
            id,
            $"{approval["tool"]}",
            approval.ToJsonString()
        );

    private string Migrate(string query)
    {
        AppDbMigrator.Migrate(_connection, AppDbMigrator.Migrations, TimeProvider.System);
        using var command = _connection.Command(query);
        return $"{command.ExecuteScalar()}";
    }
}
