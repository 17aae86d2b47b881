using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>The answers of single reads, where a wrong declaration would mislead.</summary>
public sealed class HeadlineTests
{
    [Theory]
    [InlineData("critical", "1 problem needs attention in lab.")]
    [InlineData("warning", "1 problem needs attention in lab.")]
    [InlineData("unknown", "The health of lab is unknown.")]
    public void The_cluster_status_names_the_open_problems(string level, string headline)
    {
        var status = new
        {
            cluster = "lab",
            observedAt = Lab.Now,
            problems = new[] { "db (101) stopped unexpectedly." },
            health = new { level, problemCount = 1 },
        };

        Assert.StartsWith(
            $"{headline}\n\n- db (101) stopped unexpectedly.",
            ReadAnswer.GetText("get_cluster_status", new[] { status }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_missing_backup_on_one_storage_is_not_called_a_missing_backup()
    {
        var reply = ReadAnswer.Present(
            "get_backups",
            """{"newest":[],"withoutBackup":[{"vmid":100}]}""",
            """{"storage":"pbs"}"""
        );

        Assert.Equal("1 guest has no backup on pbs.", reply.Views[0].Headline);
    }

    [Fact]
    public void A_problem_links_to_its_page()
    {
        var reply = ReadAnswer.Present("get_problems", """{"items":[{"id":"p1","summary":"db (101) stopped."}]}""");

        Assert.Equal("1 problem needs attention.\n\n- db (101) stopped.", reply.Text);
        Assert.Equal("/problems/p1", reply.Views[0].Sections[0].Rows[0].Cells[0].Link);
    }

    [Theory]
    [InlineData("""{"isChecking":true}""", "No problem is open so far.\n\nThe first checks have not finished yet.")]
    [InlineData(
        """{"uncheckedCount":2,"recommendationCount":11}""",
        "No problem is open.\n\n2 items could not be checked.\n\nThe Problems page lists 11 open recommendations."
    )]
    public void An_empty_list_of_problems_says_what_it_leaves_out(string json, string expected) =>
        Assert.Equal(expected, ReadAnswer.GetText("get_problems", json));

    [Theory]
    [InlineData("ok", "db (101) has a current backup.")]
    [InlineData("damaged", "db (101) has a backup, but there is a problem.")]
    [InlineData("unknown", "It is unknown whether db (101) can be restored.")]
    public void A_restore_question_is_answered_with_the_times(string state, string headline)
    {
        var guest = new
        {
            vmid = 101,
            name = "db",
            state,
            lastBackupAt = Lab.Now.AddHours(-13),
            lastVerifiedAt = Lab.Now.AddDays(-2),
        };

        var text = ReadAnswer.GetText("get_backup_coverage", new { items = new[] { guest } }, """{"guest":101}""");

        Assert.StartsWith(headline, text, StringComparison.Ordinal);
        Assert.EndsWith(
            "last backup 13 hours ago, last verified 2 days ago, restore test none",
            text,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(true, "The hottest sensor of pve1 reads 42 °C.")]
    [InlineData(false, "pve1 has only mainboard inputs, which are unreliable if they are not connected.")]
    public void An_input_that_may_be_unconnected_is_not_the_temperature_of_a_node(bool hasCpu, string expected)
    {
        Temperature[] sensors = [new("AUXTIN1", 127) { MayBeUnconnected = true }, new("Tctl", 42)];
        var result = new NodeTemperature("lab", "pve1", hasCpu ? sensors : sensors[..1]);

        var answer = ReadAnswer.Present("get_node_temperature", result);

        Assert.Equal(expected, answer.Views[0].Headline);
        Assert.Equal(2, answer.Text.Split("unreliable if they are not connected").Length);
    }

    [Fact]
    public void A_hot_SSD_is_not_hidden_by_its_other_sensors_and_an_unread_disk_is_named()
    {
        Temperature[] sensors =
        [
            new("nvme Sensor 2", 95) { Device = "nvme0", State = SensorState.NoLimit },
            new("nvme Composite", 83) { Device = "nvme0", State = SensorState.Warning },
        ];
        var result = new NodeTemperature("lab", "pve1", sensors)
        {
            UnreadDisks = [new("sda", SensorState.Idle), new("sdb", SensorState.Unknown)],
            Ups = [new("Rack", 225, Estimated: true)],
        };

        var lines = ReadAnswer.GetText("get_node_temperature", result).Split('\n');

        Assert.Contains("nvme0 is too hot: 83 °C.", lines);
        Assert.Contains("- Idle disks, not read: sda", lines);
        Assert.Contains("- Disks without a reading: sdb", lines);
        Assert.Contains("- Everything on Rack draws about 225 W together.", lines);
    }

    [Theory]
    [InlineData(
        "get_storage",
        """{"items":[{"name":"san","status":"available","usedBytes":0,"totalBytes":0}]}""",
        "1 storage.\n\n- san: available"
    )]
    [InlineData(
        "get_disks",
        """{"items":[{"node":"pve1","device":"/dev/sdb","smartHealth":"PASSED","lifeLeftPercent":4}]}""",
        "/dev/sdb on pve1 is nearly worn out."
    )]
    [InlineData("get_disks", """{"items":[{"device":"/dev/sdb"}]}""", "1 disk.\n\n- /dev/sdb: SMART unknown")]
    [InlineData(
        "get_guest_config",
        """{"settings":{"scsi0":"tank:disk-0,size=32G"}}""",
        "- Disks: scsi0 (32 GiB on tank)"
    )]
    [InlineData(
        "get_guest_config",
        """{"settings":{"scsi0":"tank:disk-0,size=1048576"}}""",
        "- Disks: scsi0 (1 MiB on tank)"
    )]
    [InlineData(
        "get_guest_status",
        """{"vmid":100,"name":"web","node":"pve1","status":"running","qmp":"io-error"}""",
        "web (100) is halted by a full or failing storage on pve1."
    )]
    [InlineData(
        "get_capacity",
        """{"storages":[{"id":"tank","daysUntilFull":4150.32},{"id":"pve1/local","daysUntilFull":12.4}]}""",
        "local on pve1 will be full in 12 days."
    )]
    [InlineData(
        "get_ups_status",
        """{"items":[{"status":{"name":"Rack","watts":225,"wattsEstimated":true},"powerCuts":[{"startedAt":"2026-11-22T15:25:00Z"}]}]}""",
        "- Rack: power about 225 W, last power cut 5 minutes ago"
    )]
    [InlineData(
        "find_resource",
        """{"items":[{"kind":"app","id":"guest/101","name":"immich in db (101)"}]}""",
        "- immich in db (101): app"
    )]
    public void An_answer_has_the_decisive_fact(string tool, string json, string expected) =>
        Assert.Contains(expected, ReadAnswer.GetText(tool, json), StringComparison.Ordinal);

    [Theory]
    [InlineData(10_795, "3 hours")]
    [InlineData(595, "10 minutes")]
    [InlineData(259_195, "3 days")]
    public void A_reminder_that_was_just_set_is_due_in_the_requested_time(int seconds, string expected)
    {
        var result = new { items = new[] { new { at = Lab.Now.AddSeconds(seconds), text = "Call Bob" } } };

        Assert.Contains(
            $"- Call Bob: due in {expected},",
            ReadAnswer.GetText("list_reminders", result),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_diagnosis_starts_with_its_finding_and_has_its_sources_under_Details()
    {
        DiagnosisSource[] sources = [new("tasks of pve2"), new("journal of pve2", "The request timed out.")];
        var result = new DiagnosisResult(
            "lab",
            "guest/102",
            Symptom.Slow,
            Lab.Now,
            null,
            "No cause found.",
            "",
            [],
            sources,
            Unusual: ["I/O delay of pve2: 9%, usually 1%."],
            Changes: [new("nas (102): Memory changed", Lab.Now.AddMinutes(-20))]
        );

        Assert.Equal(
            """
            No cause found.

            Unusual:
            - I/O delay of pve2: 9%, usually 1%.

            Recent changes:
            - nas (102): Memory changed, 20 minutes ago

            Not checked:
            - journal of pve2 (The request timed out.)

            Details:

            Checked:
            - tasks of pve2
            """,
            ReadAnswer.GetText("diagnose", result)
        );
    }

    [Fact]
    public void A_long_list_under_Details_is_only_in_the_web_UI()
    {
        var result = new { summary = "No cause found.", measurements = Enumerable.Range(1, 6).Select(n => $"M{n}") };

        var reply = ReadAnswer.Present("diagnose", result);

        Assert.Equal("No cause found.", reply.Text);
        Assert.Equal(6, Assert.Single(reply.Views[0].Sections, section => section.IsDetail).Rows.Count);
    }

    [Theory]
    [InlineData("storage-full", "Evidence:")]
    [InlineData(null, "Unusual lines:")]
    public void Log_lines_are_evidence_only_for_a_cause(string? cause, string title)
    {
        var result = new
        {
            cause,
            summary = "A finding.",
            evidence = new[] { new { source = "journal", text = "error 70" } },
        };

        Assert.Equal($"A finding.\n\n{title}\n- “error 70” (journal)", ReadAnswer.GetText("diagnose", result));
    }
}
