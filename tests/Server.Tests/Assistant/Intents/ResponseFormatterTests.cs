using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Answers;
using Jarvis.Server.Assistant.Answers.Formatters;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Hosts.Temperatures;
using Jarvis.Server.Operations.Packages;
using Jarvis.Server.Tests.Assistant.Matching;

namespace Jarvis.Server.Tests.Assistant.Intents;

public sealed class ResponseFormatterTests
{
    [Theory]
    [InlineData(true, " It needs a reboot.")]
    [InlineData(false, "")]
    [InlineData(null, " It is unknown whether a reboot is needed.")]
    public void An_upgrade_reports_package_counts_and_whether_a_restart_is_needed(
        bool? needsRestart,
        string expectedSuffix
    ) =>
        Assert.Equal(
            $"Installed updates on pve2. 3 packages changed, 1 kept back.{expectedSuffix}",
            FormatAnswer(
                "upgrade pve2",
                new UpgradeReport(
                    "lab",
                    "pve2",
                    [new("zfs", "1", "2", false)],
                    2,
                    ["ceph"],
                    null,
                    null,
                    needsRestart,
                    ""
                )
            )
        );

    [Theory]
    [InlineData("can I restore db?", "ok", "Yes, db has a current backup.")]
    [InlineData("Can old-wordpress be restored?", "damaged", "db has a backup, but there is a problem.")]
    [InlineData("is vm 101 restorable", "unknown", "I cannot tell whether db can be restored.")]
    public async Task A_restore_question_is_answered_with_the_dates(string question, string state, string verdict)
    {
        var guest = new
        {
            name = "db",
            state,
            storage = "pbs",
            lastBackupAt = Lab.Now.AddHours(-13),
            lastVerifiedAt = Lab.Now.AddDays(-2),
        };

        var answer = await FormatMatchAsync(question, new { items = new[] { guest } });

        Assert.StartsWith($"{verdict} Last backup: 2026-11-22 02:30\u00a0UTC", answer, StringComparison.Ordinal);
        Assert.Contains("Last verification: 2026-11-20 15:30\u00a0UTC", answer, StringComparison.Ordinal);
        Assert.EndsWith("Last passed restore test: none.", answer, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "Temperatures on pve1, highest first: Tctl 42 °C.")]
    [InlineData(false, "Mainboard inputs on pve1, which are unreliable if they are not connected: AUXTIN1 127 °C.")]
    public async Task An_input_that_may_be_unconnected_is_not_the_temperature_of_a_node(bool hasCpu, string expected)
    {
        Temperature[] sensors = [new("AUXTIN1", 127) { MayBeUnconnected = true }, new("Tctl", 42)];

        Assert.Equal(
            expected,
            await FormatMatchAsync(
                "how hot is pve1?",
                new NodeTemperature("lab", "pve1", hasCpu ? sensors : sensors[..1])
            )
        );
    }

    [Fact]
    public async Task Temperatures_are_listed_by_sensor() =>
        Assert.Equal(
            "Temperatures on pve1, highest first: Tctl 71 °C and nvme 38 °C.",
            await FormatMatchAsync(
                "how hot is pve1?",
                new NodeTemperature("lab", "pve1", [new("Tctl", 71.2), new("nvme", 38)])
            )
        );

    [Theory]
    [InlineData(VerdictCode.DenyState, "Not run. The reason.")]
    [InlineData(VerdictCode.DenyRole, "I was not allowed to start plex")]
    public void A_wrong_state_is_not_reported_as_a_missing_permission(VerdictCode code, string expectedPrefix)
    {
        var calls = Assert.IsType<Intent.ToolCalls>(
            IntentParser.Parse(new("start plex", Lab.Clusters), DialogueContext.Empty, Lab.Now)
        );
        var refusal = new ToolOutcome.Refused { AuditId = "", Verdict = new Verdict(code, "The reason.") };

        var text = new ResponseFormatter(calls, Lab.Now).Format([
            ToolAnswer.FromOutcome(refusal, calls.Requests[0].Tool, null),
        ]);

        Assert.StartsWith(expectedPrefix, text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shutdown_node", null, true)]
    [InlineData("shutdown_cluster", null, true)]
    [InlineData("shutdown_node", CauseCode.SideEffect, false)]
    [InlineData("reboot_node", null, false)]
    public void A_shutdown_that_a_protected_target_blocks_refers_to_the_Power_page(
        string tool,
        CauseCode? cause,
        bool hasHint
    )
    {
        var call = new ToolCallRequest(tool, new JsonObject { ["node"] = "pve1" });
        var formatter = new ActionFormatter(new([call], Topic.Action, true), Lab.Clusters);
        var verdict = new Verdict(VerdictCode.DenyProtected, "Refused.") { Cause = cause };
        var refusal = new ToolOutcome.Refused { AuditId = "", Verdict = verdict };

        var text = formatter.DescribeOutcome(ToolAnswer.FromOutcome(refusal, tool, null), call);

        Assert.Equal(hasHint, text.EndsWith("on the Power page.", StringComparison.Ordinal));
    }

    [Fact]
    public void A_refusal_that_names_the_action_is_not_introduced_again()
    {
        const string Reason = "Cannot start plex (101): its storage is offline.";
        var calls = Assert.IsType<Intent.ToolCalls>(
            IntentParser.Parse(new("start plex", Lab.Clusters), DialogueContext.Empty, Lab.Now)
        );
        var refusal = new ToolOutcome.Refused { AuditId = "", Verdict = new Verdict(VerdictCode.DenyState, Reason) };

        var text = new ResponseFormatter(calls, Lab.Now).Format([
            ToolAnswer.FromOutcome(refusal, calls.Requests[0].Tool, null),
        ]);

        Assert.Equal($"Not run. {Reason}", text);
    }

    [Fact]
    public void A_refusal_among_several_actions_names_its_action()
    {
        var calls = Assert.IsType<Intent.ToolCalls>(
            IntentParser.Parse(new("restart web and db", Lab.Clusters), DialogueContext.Empty, Lab.Now)
        );
        var refusal = new ToolOutcome.Refused { AuditId = "", Verdict = new(VerdictCode.DenyState, "The reason.") };

        var text = new ResponseFormatter(calls, Lab.Now).Format([
            .. calls.Requests.Select(call => ToolAnswer.FromOutcome(refusal, call.Tool, null)),
        ]);

        Assert.Equal("Not run: reboot web (100). The reason. Not run: reboot db (101). The reason.", text);
    }

    [Theory]
    [InlineData("start_container", """{"guest":104}""", "Start jellyfin (104)?", "Started jellyfin (104).")]
    [InlineData("stop_vm", """{"guest":"web"}""", "Stop web (100)?", "Stopped web (100).")]
    [InlineData("shutdown_vm", """{"guest":"web"}""", "Shut down web (100)?", "Shut down web (100).")]
    [InlineData(
        "migrate_guest",
        """{"guest":"db","target_node":"pve2"}""",
        "Migrate db (101) to pve2?",
        "Migrated db (101) to pve2."
    )]
    [InlineData(
        "bulk_guests",
        """{"action":"backup","selector":{"tag":"prod"}}""",
        "Back up all guests tagged prod?",
        "Backed up all guests tagged prod."
    )]
    [InlineData(
        "update_guest",
        """{"guest":"web","memory_mib":12288}""",
        "Change web's memory from 8 to 12 GiB?",
        "Changed web's memory to 12 GiB."
    )]
    [InlineData(
        "update_guest",
        """{"guest":"web","memory_mib":1500,"onboot":true}""",
        "Change web's memory from 8 GiB to 1500 MiB and its “Start at boot” setting to on?",
        "Changed web's memory to 1500 MiB and its “Start at boot” setting to on."
    )]
    public void A_proposal_is_a_question_and_a_result_is_in_the_past_tense(
        string tool,
        string arguments,
        string expectedProposal,
        string expectedResult
    )
    {
        var lab = Lab.Clusters[0] with
        {
            Guests = [.. Lab.Clusters[0].Guests.Select(g => g with { MaxMemory = 8L << 30 })],
        };
        var call = new ToolCallRequest(tool, JsonNode.Parse(arguments)!.AsObject());
        var formatter = new ActionFormatter(new([call], Topic.Action, true), [lab]);
        var answer = new ToolAnswer
        {
            Tool = tool,
            Status = ToolStatus.Completed,
            Verdict = "ALLOW",
            AuditId = "",
        };

        Assert.Equal(expectedProposal, formatter.DescribeProposal());
        Assert.Equal(expectedResult, formatter.DescribeOutcome(answer, call));
    }

    [Theory]
    [InlineData("offline", "Yes, pve1 is offline")]
    [InlineData("online", "No, pve1 is online")]
    [InlineData("unknown", "pve1 is unknown")]
    public void Asking_whether_a_node_is_down_gets_a_yes_or_no_if_its_status_is_known(string status, string expected)
    {
        var intent = new Intent.ToolCalls([], Topic.Status, true) { Focus = new() { ExpectedState = "down" } };
        var node = JsonSerializer.SerializeToElement(new { name = "pve1", status });

        Assert.StartsWith(
            expected,
            new NodeFormatter(intent, Lab.Now).DescribeNode(node, default),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("32G", "32 GiB")]
    [InlineData("1048576", "1 MiB")]
    public void A_disk_size_is_read_with_or_without_a_unit(string size, string expected)
    {
        var config = JsonSerializer.SerializeToElement(
            new { name = "web", settings = new { scsi0 = $"tank:vm-100-disk-0,size={size}" } }
        );

        var text = new GuestConfigFormatter(new([], Topic.Disk, true)).DescribeConfig(config);

        Assert.Equal($"web has 1 disk: scsi0, {expected} on tank.", text);
    }

    [Theory]
    [InlineData("scsi0", "web has 1 core,")]
    [InlineData("rootfs", "web has as many cores as its node,")]
    public void The_default_core_count_depends_on_the_guest_type(string disk, string expected)
    {
        var settings = new Dictionary<string, string> { [disk] = "tank:disk-0,size=8G" };
        var config = JsonSerializer.SerializeToElement(new { name = "web", settings });

        var text = new GuestConfigFormatter(new([], Topic.Settings, true)).DescribeConfig(config);

        Assert.StartsWith(expected, text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_backup_report_without_backups_starts_with_a_capital_letter()
    {
        var formatter = new BackupFormatter(new([new("get_backups", [])], Topic.Backups, true), Lab.Now);

        var text = formatter.DescribeBackups(JsonElement.Parse("""{"newest":[],"withoutBackup":[{"name":"web"}]}"""));

        Assert.Equal("No guests have a backup. 1 guest has none: web.", text);
    }

    [Fact]
    public async Task A_worn_out_disk_that_passes_SMART_is_described_as_worn_out()
    {
        var disk = new
        {
            node = "pve1",
            device = "/dev/sdb",
            smartHealth = "PASSED",
            lifeLeftPercent = 4,
        };

        var text = await FormatMatchAsync("are the disks of pve1 healthy?", new { items = new[] { disk } });

        Assert.Contains("/dev/sdb is nearly worn out (4% of its life left)", text, StringComparison.Ordinal);
    }

    private static string FormatAnswer<T>(string message, T result) =>
        Format(IntentParser.Parse(new(message, Lab.Clusters), DialogueContext.Empty, Lab.Now), result);

    private static async Task<string> FormatMatchAsync<T>(string message, T result) =>
        Format(await MatchLab.ResolveWithoutPreambleAsync(message), result);

    private static string Format<T>(Intent intent, T result)
    {
        var calls = Assert.IsType<Intent.ToolCalls>(intent);
        var answer = new ToolAnswer
        {
            Tool = calls.Requests[0].Tool,
            Status = ToolStatus.Completed,
            Verdict = "ALLOW",
            AuditId = "",
            Tier = Tier.Green,
            Result = JsonSerializer.SerializeToElement(result, JsonSerializerOptions.Web),
        };
        return new ResponseFormatter(calls, Lab.Now).Format([answer]);
    }
}
