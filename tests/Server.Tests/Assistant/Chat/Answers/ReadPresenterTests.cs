using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Server.Messaging;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class ReadPresenterTests
{
    private const string Vms = """
        {"items":[
          {"cluster":"lab","vmid":100,"name":"web","node":"pve1","status":"running","cpuFraction":0.03,
           "memoryBytes":1073741824,"maxMemoryBytes":4294967296},
          {"cluster":"lab","vmid":107,"name":"windows-11","node":"pve2","status":"stopped","cpuFraction":0}],
         "notShown":0,"unread":[]}
        """;

    [Fact]
    public void A_list_becomes_a_table_with_units_and_links()
    {
        var reply = ReadAnswer.Present("get_vms", Vms);

        var table = Assert.Single(Assert.Single(reply.Views).Sections);
        Assert.Equal(["Guest", "Status", "Node", "CPU", "Memory"], table.Columns);
        Assert.Equal(new ResultResource("lab", "guest/100"), table.Rows[0].Cells[0].Resource);
        Assert.Equal(new ResultResource("lab", "node/pve1"), table.Rows[0].Cells[2].Resource);
        Assert.Equal(0.25, table.Rows[0].Cells[4].Usage);
        Assert.Equal(["100", "107"], reply.Rows.Select(row => row.Reference));
        Assert.Equal(
            """
            2 VMs: 1 running and 1 stopped.

            - web (100): running, node pve1, CPU 3%, memory 1 GiB of 4 GiB (25%)
            - windows-11 (107): stopped, node pve2
            """,
            reply.Text
        );
    }

    [Fact]
    public void Telegram_and_voice_get_each_value_with_its_label()
    {
        var text = ReadAnswer.GetText("get_vms", Vms);

        Assert.Equal(text, MessengerText.FromMarkdown(text, null));
        Assert.Equal(
            "web (100): running, node pve1, CPU 3 percent, memory 1 gigabytes of 4 gigabytes (25 percent)",
            SentenceSplitter.Split(text)[1]
        );
    }

    [Fact]
    public void Counts_include_the_rows_that_the_tool_left_out()
    {
        var rows = Enumerable
            .Range(1000, 200)
            .Select(vmid => new
            {
                vmid,
                name = "vm",
                status = "running",
            });
        var result = new
        {
            items = rows,
            notShown = 614,
            totalsByStatus = new { running = 700, stopped = 114 },
        };

        var text = ReadAnswer.GetText("get_vms", result);

        Assert.StartsWith("814 VMs: 700 running and 114 stopped.\n", text, StringComparison.Ordinal);
        Assert.EndsWith("\n\n764 more not shown.", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "get_storage",
        """{"items":[{"status":"unavailable"}],"notShown":4}""",
        "{}",
        "5 storages, 1 or more not available."
    )]
    [InlineData(
        "get_backups",
        """{"newest":[],"withoutBackup":[{"vmid":100}],"withoutNotShown":813}""",
        "{}",
        "814 guests have no backup."
    )]
    [InlineData(
        "get_recent_tasks",
        """{"items":[{},{}],"more":true}""",
        """{"errors_only":true}""",
        "At least 2 tasks failed."
    )]
    public void A_count_of_some_rows_is_a_lower_bound(string tool, string json, string arguments, string headline) =>
        Assert.Equal(headline, ReadAnswer.Present(tool, json, arguments).Views[0].Headline);

    [Fact]
    public void An_unread_source_follows_the_headline_and_is_not_reported_as_healthy() =>
        Assert.Equal(
            "It is unknown whether there are problems.\n\nCould not read pve1 in lab: The node is offline.",
            ReadAnswer.GetText(
                "get_problems",
                """{"items":[],"unread":[{"source":"lab/pve1","reason":"The node is offline."}]}"""
            )
        );

    [Fact]
    public void The_list_of_unread_sources_is_limited()
    {
        var unread = Enumerable.Range(1, 100).Select(number => new UnreadSource($"pve{number}", $"Error {number}."));

        var text = ReadAnswer.GetText("get_vms", new { unread });

        Assert.EndsWith("Could not read pve12: Error 12.\n\n88 more not shown.", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Sources_with_the_same_reason_share_a_warning() =>
        Assert.Equal(
            "Apps: unknown, because not everything could be read.\n\nCould not read web (100) and db (101): Timeout.",
            ReadAnswer.GetText(
                "get_apps",
                """{"unread":[{"source":"web (100)","reason":"Timeout"},{"source":"db (101)","reason":"Timeout"}]}"""
            )
        );

    [Fact]
    public void Each_call_has_a_headline_that_names_its_node_and_each_tool_has_an_answer()
    {
        var reply = new ReadPresenter(Lab.Clusters, Lab.Now).Present(
            [
                ReadAnswer.CreateCall("get_zfs_pools", """{"node":"pve1"}"""),
                ReadAnswer.CreateCall("get_zfs_pools", """{"node":"pve2"}"""),
                ReadAnswer.CreateCall("get_snapshots", """{"guest":101}"""),
            ],
            [
                ReadAnswer.Create("get_zfs_pools", "[]"),
                ReadAnswer.Create("get_zfs_pools", "[]"),
                ReadAnswer.Create("get_snapshots", "[]"),
            ]
        );

        Assert.Equal(
            "pve1: There are no ZFS pools.\npve2: There are no ZFS pools.\n\ndb (101) has no snapshots.",
            reply.Text
        );
    }

    [Fact]
    public void The_calls_of_one_tool_share_a_table_and_a_failed_call_is_reported()
    {
        var reply = new ReadPresenter(Lab.Clusters, Lab.Now).Present(
            [
                .. Lab.Clusters[0]
                    .Nodes.Select(node => ReadAnswer.CreateCall("get_updates", $$"""{"node":"{{node.Name}}"}""")),
            ],
            [
                ReadAnswer.Create("get_updates", """{"node":"pve1","total":1,"packages":[{"package":"zfs"}]}"""),
                ReadAnswer.Create("get_updates", """{"node":"pve2","total":0,"packages":[]}"""),
                ReadAnswer.Create("get_updates", "null") with
                {
                    Status = ToolStatus.Failed,
                    Text = "pve3 is offline.",
                },
            ]
        );

        Assert.Equal(
            "pve1 has 1 update.\npve2 is up to date.\n\n- pve1: package zfs\n\nThe lookup failed: pve3 is offline.",
            reply.Text
        );
    }

    [Fact]
    public void A_table_of_many_guests_has_the_columns_of_its_tool_and_names_the_guests_that_were_not_read() =>
        Assert.Equal(
            """
            Snapshots: 2, in 2 of 3 guests.

            Could not read nas (102): The read timed out.

            Not read: 6 more guests. Name a node, a tag or a pool.

            - web (100): snapshot before, created 3 hours ago
            - db (101): snapshot daily, with memory
            """,
            ReadAnswer.GetText(
                "get_snapshots",
                """
                {"items":[
                  {"cluster":"lab","vmid":100,"guest":"web","node":"pve1","name":"before","at":"2026-11-22T12:30:00Z"},
                  {"cluster":"lab","vmid":101,"guest":"db","node":"pve1","name":"daily","withMemory":true},
                  {"cluster":"lab","vmid":102,"guest":"nas","node":"pve2","error":"The read timed out."}],
                 "guestsRead":4,"notShown":6,"unread":[]}
                """,
                """{"guest":"*"}"""
            )
        );

    [Fact]
    public void The_facts_of_many_guests_become_a_table() =>
        Assert.Equal(
            "Guest configuration for 1 guest:\n\n- web (100): memory 4 GiB, start at boot: yes",
            ReadAnswer.GetText(
                "get_guest_config",
                """{"items":[{"cluster":"lab","vmid":100,"guest":"web","node":"pve1","memory":"4096","onboot":"1"}],"guestsRead":1}""",
                """{"guest":"*"}"""
            )
        );

    [Fact]
    public void Rows_name_their_cluster_if_there_are_several()
    {
        var lab = Lab.Clusters[0];
        ClusterView[] clusters = [lab, lab with { Key = "b", Header = lab.Header with { Name = "Office" } }];
        var answer = ReadAnswer.Create(
            "get_vms",
            """{"items":[{"cluster":"b","vmid":100,"name":"web","status":"stopped"}]}"""
        );

        var reply = new ReadPresenter(clusters, Lab.Now).Present([ReadAnswer.CreateCall("get_vms")], [answer]);

        Assert.EndsWith("- web (100): stopped, cluster: Office", reply.Text, StringComparison.Ordinal);
        Assert.Equal("b", Assert.Single(reply.Rows).Cluster);
    }

    [Fact]
    public void A_deleted_guest_is_not_linked_to_the_guest_that_has_its_VMID_now()
    {
        var reply = ReadAnswer.Present(
            "get_deleted_guests",
            """{"items":[{"cluster":"lab","vmid":100,"name":"old"}]}"""
        );

        Assert.Equal(new ResultCell("old (100)"), reply.Views[0].Sections[0].Rows[0].Cells[0]);
    }

    [Fact]
    public void Untrusted_text_becomes_no_link_and_cannot_leave_its_row_or_block()
    {
        var snapshots = """[{"name":"a","description":"see [this](http://x)\n# Heading"}]""";
        var file = """{"node":"pve1","path":"/a","size":3,"text":"```\nb"}""";

        Assert.EndsWith(
            "- a: description see [this] (http://x) # Heading",
            ReadAnswer.GetText("get_snapshots", snapshots, """{"guest":100}"""),
            StringComparison.Ordinal
        );
        Assert.Equal("/a on pve1 (3 B):\n\n```\n'''\nb\n```", ReadAnswer.GetText("read_file", file));
    }

    [Fact]
    public void A_result_that_the_gate_truncated_is_not_shown_as_JSON()
    {
        var answer = ReadAnswer.Create("get_vms", Vms) with
        {
            Result = null,
            Text = Vms[..40],
            ContinuationHandle = "h",
        };

        var reply = new ReadPresenter(Lab.Clusters, Lab.Now).Present([ReadAnswer.CreateCall("get_vms")], [answer]);

        Assert.StartsWith("The result is too large to show.", reply.Text, StringComparison.Ordinal);
    }
}
