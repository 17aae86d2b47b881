using System.Text.Json;
using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Home)]
public sealed class ReadChooserTests
{
    [Theory]
    [InlineData("are there updates?", "get_pending_updates")]
    [InlineData("is zfs ok", "get_zfs_pools")]
    [InlineData("are we good?", "get_problems")]
    [InlineData("does hermes need a reboot", "get_node_config hermes")]
    [InlineData("how is gitea >> will I run out of space", "get_capacity")]
    [InlineData("show schedules", "get_schedules")]
    [InlineData("what's scheduled for gitea?", "get_schedules")]
    [InlineData("which schedules do I have?", "get_schedules")]
    [InlineData("list my scheduled tasks", "get_schedules")]
    [InlineData("which guests are not on atlas", "get_cluster_resources vm atlas")]
    [InlineData("which vm uses the least cpu on hermes", "get_cluster_resources vm hermes cpu true")]
    [InlineData("which containers are not running", "get_containers stopped")]
    [InlineData("which guests have snapshots", "get_snapshots *")]
    [InlineData("status of gitea and redis", "get_guest_status gitea; get_guest_status redis")]
    [InlineData("how is gitea >> any snapshots?", "get_snapshots gitea")]
    [InlineData("how is gitea >> no, I meant grafana", "get_guest_status grafana")]
    [InlineData("which things are in infra", "get_cluster_resources infra")]
    [InlineData("last 10 tasks >> only the ones on hermes", "get_recent_tasks hermes 10")]
    [InlineData("peak cpu for frigate on sunday", "get_metrics_history guest/113 cpu week")]
    [InlineData("does frigate have the coral attached", "get_guest_config frigate")]
    [InlineData("how is gitea >> and atlas?", "get_node_status atlas")]
    [InlineData("cpu of frigate this week >> and memory?", "get_metrics_history memory guest/113 week")]
    [InlineData("what is on atlas >> just the containers", "get_cluster_resources container atlas")]
    [InlineData("top 5 by memory >> and by cpu?", "get_cluster_resources cpu 5")]
    [InlineData("peak memory of redis, 7d", "get_metrics_history guest/122 memory week")]
    [InlineData("peak memory of redis, 7d >> when was that", "get_metrics_history guest/122 memory week")]
    [InlineData("nextcloud is painfully slow", "diagnose guest/120 slow")]
    [InlineData("paperless gives me a 502", "diagnose guest/125")]
    [InlineData("plex keeps buffering", "get_problems")]
    [InlineData("who's hammering the disks on atlas", "get_cluster_resources atlas disk_io")]
    [InlineData("something's saturating the network, which guest is it", "get_cluster_resources vm network")]
    [InlineData("top 3 ram hogs >> same but cpu", "get_cluster_resources cpu 3")]
    [InlineData("newest backup of vaultwarden? >> how far back can i go", "get_guest_backups vaultwarden")]
    [InlineData(
        "anything to patch? >> is there a kernel in there",
        "get_updates atlas; get_updates hermes; get_updates pico"
    )]
    [InlineData("which vms have way more memory than they ever use", "get_rightsizing")]
    [InlineData(
        "what dns server do the hosts use",
        "get_node_config atlas; get_node_config hermes; get_node_config pico"
    )]
    [InlineData("any oom kills on atlas?", "get_journal atlas killed process")]
    [InlineData("any failed logins on pico?", "get_journal pico authentication failure")]
    [InlineData("nextcloud is sloooow", "diagnose guest/120 slow")]
    public async Task The_examples_choose_the_read_and_the_message_gives_its_arguments(
        string conversation,
        string expected
    ) => Assert.Equal(expected, DemoLab.Describe(await MatchLab.ResolveAsync(conversation)));

    [Theory]
    [InlineData("which containers are stopped on pve3", "“Containers” (node: pve3, status: stopped)")]
    [InlineData("list all guests", "“Cluster resources” (guests)")]
    [InlineData("which vm uses the least cpu", "“Cluster resources” (VMs, sorted by CPU, lowest first)")]
    public async Task The_answer_names_the_read_and_its_filters(string text, string expected) =>
        Assert.Equal($"I looked up {expected}.", (await MatchLab.ResolveReadAsync(text)).Footer);

    [Theory]
    [InlineData("is gitea in a festive mood?", "get_guest_status gitea")]
    [InlineData("is hermes in a festive mood?", "get_node_status hermes")]
    public async Task A_question_that_nothing_fits_gets_the_status_of_its_subject_as_a_guess(
        string text,
        string expected
    )
    {
        var read = Assert.IsType<Intent.ToolCalls>(await MatchLab.ResolveAsync(text));

        Assert.Equal((expected, ReadIntents.Doubt), (DemoLab.Describe(read), read.Preamble));
    }

    [Theory]
    [InlineData("whats the difference between a snapshot and a backup")]
    [InlineData("is zfs better than lvm")]
    [InlineData("should docker go in a vm or an lxc")]
    [InlineData("procedure for replacing a failed disk in a zfs mirror")]
    [InlineData("whats the diference between snapshot, suspend and stop mode for backups")]
    [InlineData("I grew a VM disk but df inside still shows the old size, what now")]
    [InlineData("can a container be shrunk? disk i mean. how")]
    public async Task A_request_for_advice_gets_no_read(string text) =>
        Assert.True(await MatchLab.ResolveAsync(text) is Intent.Unrecognized or Intent.Suggestion { Offer: null });

    [Theory]
    [InlineData("thanks, that helped", "Glad to help.")]
    [InlineData("good night jarvis", "Goodbye.")]
    [InlineData("lol nevermind it was the wifi", "All right, no action was taken.")]
    [InlineData("are you chatgpt?", "I am the built-in assistant")]
    [InlineData("are you the iron man jarvis lol", "I am the built-in assistant")]
    [InlineData("whatever you do don't delete old-wordpress yet", "All right, no action was taken.")]
    [InlineData("i was going to shut down frigate but never mind", "All right, no action was taken.")]
    [InlineData(
        "thinking about maybe moving immich to hermes some day, not now though",
        "All right, no action was taken."
    )]
    public async Task Small_talk_gets_a_reply_and_no_read(string text, string reply) =>
        Assert.StartsWith(
            reply,
            Assert.IsType<Intent.Unrecognized>(await MatchLab.ResolveAsync(text)).Reply,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task The_next_two_matches_are_buttons_that_run_their_read()
    {
        const string Question = "is gitea backed up";
        var read = Assert.IsType<Intent.ToolCalls>(await MatchLab.ResolveAsync(Question));
        var button = read.Choices.First(choice => choice.Link is null);

        var other = Assert.IsType<Intent.ToolCalls>(await MatchLab.ResolveAsync($"{Question} >> {button.Label}"));

        Assert.Equal(2, read.Choices.Count);
        Assert.All(read.Choices, choice => Assert.Null(choice.Proposal));
        Assert.NotEqual(read.Requests[0].Tool, other.Requests[0].Tool);
    }

    [Theory]
    [InlineData("which storages are not full", "“not full”")]
    [InlineData("which vms have no snapshots", "“no snapshots”")]
    [InlineData("is any storage over 80 percent full", "“over 80 percent”")]
    [InlineData("show the disks of pve1 yesterday", "“yesterday”")]
    [InlineData("list the backups of db on pve3", "“pve3”")]
    [InlineData("are web and sonarr running", "“sonarr”")]
    [InlineData("what happened at 3am", null)]
    [InlineData("which guests have no backup", null)]
    [InlineData("what happened last night", null)]
    public async Task A_negation_threshold_time_or_name_without_an_effect_is_named(string text, string? ignored) =>
        Assert.Equal(ignored, (await MatchLab.ResolveReadAsync(text)).IgnoredWords);

    [Theory]
    [InlineData("tank", 1, "Only the entries about tank are shown.")]
    [InlineData("pbs", 2, "No entry mentions pbs, so the whole result is shown.")]
    public async Task A_name_without_a_parameter_selects_its_rows(string name, int count, string note)
    {
        var read = await MatchLab.ResolveReadAsync($"how full is {name}");
        var answer = new ToolAnswer
        {
            Tool = "get_storage",
            Status = ToolStatus.Completed,
            Verdict = "ALLOW",
            AuditId = "",
            Result = JsonElement.Parse(
                """{"items":[{"name":"tank"},{"name":"tank-2"}],"unread":[{"source":"pve3"}]}"""
            ),
        };

        var filtered = RowFilter.Apply([answer], read.RowNames);

        var result = filtered.Answers[0].Result!.Value;
        Assert.Equal((count, note), (result.GetProperty("items").GetArrayLength(), filtered.Note));
        Assert.Equal(1, result.GetProperty("unread").GetArrayLength());
    }

    [Theory]
    [InlineData("how is gitea >> give it more memory >> make it 6 GB", "~ update_guest gitea 6144")]
    [InlineData("should I give gitea 4 GB of memory? >> no, make it 6 GB", "~ update_guest gitea 6144")]
    [InlineData("should I give gitea 4 GB of memory? >> make it 6 GB >> yes", "update_guest gitea 6144")]
    [InlineData("should I give gitea 4 GB of memory? >> make it 6 GB tomorrow", "-")]
    public async Task A_new_value_changes_the_proposal_and_needs_a_confirmation(string conversation, string expected) =>
        Assert.Equal(expected, DemoLab.Describe(await MatchLab.ResolveAsync(conversation)));

    [Fact]
    public async Task An_option_changes_the_offer()
    {
        var intent = await MatchLab.ResolveAsync("safely update immich >> skip the reboot");

        var offer = Assert.IsType<Intent.Suggestion>(intent).Offer!;
        Assert.Equal(
            ("safe_update_guest", """{"guest":"immich","reboot":false}"""),
            (offer.Tool, offer.Args.GetRawText())
        );
    }

    [Fact]
    public async Task A_ranking_is_filtered_sorted_and_limited_by_the_tool()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab");

        var result = await rig.ReadAsync(
            "get_cluster_resources",
            new
            {
                sort = "memory",
                exclude = "pve1",
                limit = 2,
            }
        );

        var rows = result.GetProperty("items").EnumerateArray().ToList();
        Assert.Equal(2, rows.Count);
        Assert.DoesNotContain(rows, row => row.GetProperty("node").GetString() is "pve1");
        Assert.True(rows[0].GetProperty("memoryBytes").GetInt64() >= rows[1].GetProperty("memoryBytes").GetInt64());
    }
}
