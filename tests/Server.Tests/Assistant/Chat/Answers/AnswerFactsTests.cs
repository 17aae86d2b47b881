using Jarvis.Maintenance.Capacity;
using Jarvis.Maintenance.Power;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>The facts for which owners ask are in the answers, once and in words.</summary>
public sealed class AnswerFactsTests
{
    private static readonly UpsStatus UnknownUps = UpsStatusFactory.CreateUnknown(
        new("a1", "Rack", "127.0.0.1", 3493, "rack", "lab", []),
        Lab.Now
    );

    [Theory]
    [InlineData("vm", "name", "web", "Cores: 1")]
    [InlineData("container", "hostname", "web", "Cores: all of its node")]
    [InlineData("container", "hostname", "web", "Privileged: yes")]
    [InlineData("container", "unprivileged", "1", "Privileged: no")]
    [InlineData("container", "features", "keyctl=0,nesting=1", "Features: nesting")]
    [InlineData("vm", "name", "web", "Guest agent: disabled")]
    [InlineData("vm", "agent", "enabled=0,type=isa", "Guest agent: disabled")]
    [InlineData("vm", "agent", "1,fstrim_cloned_disks=1", "Guest agent: enabled")]
    [InlineData("vm", "usb0", "host=10c4:ea60,usb3=1", "Passthrough: usb0 (10c4:ea60)")]
    [InlineData("vm", "ostype", "l26", "OS type: Linux")]
    [InlineData("vm", "boot", "order=scsi0;net0", "Boot order: scsi0, net0")]
    [InlineData("vm", "startup", "order=2,up=30", "Start order: 2, startup delay 30 s")]
    [InlineData(
        "vm",
        "net5",
        "virtio=BC:24:11:03:3B:00,bridge=vmbr0,firewall=1,tag=20",
        "Network: net5 (vmbr0, VLAN 20, MAC BC:24:11:03:3B:00, firewall)"
    )]
    [InlineData(
        "container",
        "net0",
        "name=eth0,bridge=vmbr0,hwaddr=BC:24:11:C2:5B:E7,ip=dhcp,link_down=1",
        "Network: net0 (vmbr0, DHCP, MAC BC:24:11:C2:5B:E7, disconnected)"
    )]
    public void A_setting_or_its_default_is_in_words(string type, string key, string value, string expected)
    {
        var result = new { type, settings = new Dictionary<string, string> { [key] = value } };

        Assert.Contains($"- {expected}", ReadAnswer.GetText("get_guest_config", result).Split('\n'));
    }

    [Fact]
    public void A_default_is_shown_only_for_a_setting_that_was_read() =>
        Assert.Equal(
            "Configuration of dns (103) on pve1:\n\n- Start at boot: no",
            ReadAnswer.GetText(
                "get_guest_config",
                """{"vmid":103,"name":"dns","node":"pve1","type":"container","settings":{}}""",
                """{"settings":["onboot"]}"""
            )
        );

    [Theory]
    [InlineData(
        "scrub repaired 0B in 00:41:17 with 0 errors on Sun Dec 27 22:00:59 2026",
        "scrub on 2026-12-27, no errors"
    )]
    [InlineData(
        "scrub repaired 4K in 1 days 00:41:17 with 2 errors on Sun Dec  6 02:00:59 2026",
        "scrub on 2026-12-06, 2 errors, repaired 4K"
    )]
    [InlineData(
        "resilver in progress since Sun Dec 27 22:00:59 2026 1G resilvered, 25.00% done, 01:20:05 to go",
        "resilver in progress, 25% done, 01:20:05 left"
    )]
    [InlineData("scrub canceled on Sun Dec 27 22:00:59 2026", "scrub canceled on Sun Dec 27 22:00:59 2026")]
    public void A_scrub_is_summarized(string scan, string expected) =>
        Assert.EndsWith(
            $"last scan {expected}",
            ReadAnswer.GetText("get_zfs_pools", new { items = new[] { new { name = "tank", scan } } }),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(
        "get_recent_tasks",
        """{"items":[{"state":"ok"},{"state":"ok"},{"state":"error"}]}""",
        "The last 3 tasks: 2 OK and 1 with errors. None of them is running."
    )]
    [InlineData(
        "get_recommendations",
        """{"items":[{"title":"No recent backup","count":9}]}""",
        "- No recent backup: 9 findings"
    )]
    [InlineData(
        "get_backup_jobs",
        """{"items":[{"name":"nightly","enabled":true,"retention":"keep-daily=7,keep-weekly=4"}]}""",
        "- nightly: keeps 7 daily and 4 weekly backups"
    )]
    [InlineData(
        "get_events",
        """{"activities":[{"text":"web (100) stopped.","at":"2026-11-22T15:29:50Z"}]}""",
        "- web (100) stopped (just now)"
    )]
    [InlineData(
        "get_cluster_resources",
        """
            {"items":[{"status":"online","memoryBytes":1073741824,"maxMemoryBytes":4294967296},
              {"status":"online","memoryBytes":1073741824,"maxMemoryBytes":4294967296},{"status":"offline"}]}
            """,
        "Total memory of the online nodes: 2 GiB of 8 GiB (25%) in use."
    )]
    [InlineData(
        "get_pending_updates",
        """{"items":[{"name":"pve1","kind":"node","total":1}],"notRunning":[{"vmid":105,"name":"spare"}]}""",
        "Not running, so not checked: spare (105)."
    )]
    [InlineData(
        "get_pending_updates",
        """{"items":[],"notRunning":[{"vmid":105,"name":"spare"}]}""",
        "The updates of spare (105) are unknown."
    )]
    [InlineData(
        "get_vms",
        """{"items":[{"status":"stopped"},{"status":"stopped","template":true},{"status":"stopped","template":true}]}""",
        "3 VMs: 2 templates and 1 stopped."
    )]
    [InlineData(
        "get_change_timeline",
        """{"clusters":[{"entries":[{"summary":"Backup","node":"pve2","error":"job errors"}]}]}""",
        "- Backup: node pve2, failed: job errors"
    )]
    [InlineData(
        "get_ups_status",
        """{"items":[{"status":{"name":"Rack","chargePercent":100,"loadPercent":25}}]}""",
        "- Rack: charge 100%, load 25%, no power cut recorded"
    )]
    [InlineData(
        "get_capacity",
        """{"nodes":[{"node":"pve1","allocatedMemoryBytes":9,"memoryBytes":8},{"node":"pve2","allocatedMemoryBytes":1,"memoryBytes":8}]}""",
        "Memory is overcommitted on pve1. Memory is not overcommitted on pve2."
    )]
    [InlineData(
        "get_capacity",
        """{"nodes":[{"node":"pve2","allocatedMemoryBytes":1,"memoryBytes":8}]}""",
        "Memory is not overcommitted on pve2."
    )]
    public void An_answer_has_the_line(string tool, string json, string expected) =>
        Assert.Contains(expected, ReadAnswer.GetText(tool, json).Split('\n'));

    [Fact]
    public void A_sum_of_some_rows_is_not_shown() =>
        Assert.StartsWith(
            "nfs has 3 volumes.",
            ReadAnswer.GetText("get_storage_content", """{"storage":"nfs","items":[{"sizeBytes":5}],"notShown":2}"""),
            StringComparison.Ordinal
        );

    [Fact]
    public void Rows_and_sentences_do_not_repeat_the_headline()
    {
        const string services = """{"items":[{"name":"cron","node":"pve1","state":"running"}]}""";
        const string backups = """{"verdict":{"reason":"web (100) has no backup. No job includes it."}}""";

        Assert.Equal(
            "1 service on pve1: 1 running.\n\n- cron: running",
            ReadAnswer.GetText("get_services", services, """{"node":"pve1"}""")
        );
        Assert.Equal(
            "web (100) has no backup.\n\nNo job includes it.",
            ReadAnswer.GetText("get_guest_backups", backups, """{"guest":100}""")
        );
    }

    [Theory]
    [InlineData("memory", "web (100) has the highest memory usage: 2 GiB.")]
    [InlineData("disk", "1 guest: 1 running.")]
    public void A_ranking_names_a_leader_only_with_its_value(string sort, string headline)
    {
        const string rows = """
            {"items":[{"type":"vm","id":"100","name":"web","status":"running","memoryBytes":2147483648}]}
            """;

        var reply = ReadAnswer.Present("get_cluster_resources", rows, $$"""{"sort":"{{sort}}"}""");

        Assert.Equal(headline, reply.Views[0].Headline);
    }

    [Fact]
    public void A_placement_says_for_each_node_why_the_guest_fits_or_not()
    {
        var placement = new GuestPlacement([
            new("lab", "pve1", true) { AvailableMemoryBytes = 32L << 30 },
            new("lab", "pve2", false) { Problems = ["only 8 GiB of memory available"] },
            new("lab", "pve3", null),
        ]);

        Assert.Equal(
            """
            The guest fits on pve1.

            - pve1: fits: yes, available memory 32 GiB
            - pve2: fits: no, only 8 GiB of memory available
            - pve3: fits: unknown

            Available memory includes the ZFS cache. Disk space was not checked.
            """,
            ReadAnswer.GetText("find_guest_placement", placement)
        );
    }

    [Fact]
    public void A_node_loss_has_the_quorum_and_the_outcome_for_each_guest() =>
        Assert.Equal(
            """
            If pve1 fails, the cluster keeps quorum (2 of 2 required votes).

            - web (100): restarts, on pve2
            - dns (103): stays down, not managed by HA
            """,
            ReadAnswer.GetText(
                "predict_node_loss",
                """
                {"node":"pve1","quorate":true,"remainingVotes":2,"requiredVotes":2,"guests":[
                  {"vmid":100,"name":"web","outcome":"restarts","target":"pve2"},
                  {"vmid":103,"name":"dns","outcome":"down","target":"pve3","reason":"not managed by HA"}]}
                """
            )
        );

    [Fact]
    public void A_power_cut_has_its_duration() =>
        Assert.EndsWith(
            "last power cut 30 minutes ago, lasted 10 minutes",
            DescribeUps(UnknownUps with { State = UpsState.Online }, Lab.Now.AddMinutes(-20)),
            StringComparison.Ordinal
        );

    [Fact]
    public void Lost_contact_does_not_end_a_power_cut()
    {
        var text = DescribeUps(UpsStatusFactory.FromError(UnknownUps, "No answer.", Lab.Now), null);

        Assert.StartsWith("There is no contact with Rack, so its state is unknown.", text, StringComparison.Ordinal);
        Assert.EndsWith("last power cut 30 minutes ago, the power cut has not ended", text, StringComparison.Ordinal);
    }

    private static string DescribeUps(UpsStatus status, DateTimeOffset? endedAt)
    {
        UpsReport[] items = [new(UpsText.Summarize(status), status, [new(Lab.Now.AddMinutes(-30), endedAt)], null)];
        return ReadAnswer.GetText("get_ups_status", new { items });
    }
}
