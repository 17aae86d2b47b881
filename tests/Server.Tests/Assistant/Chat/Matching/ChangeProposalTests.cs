using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>A request with remarks is proposed, and a reply edits the proposal. Neither runs anything.</summary>
public sealed class ChangeProposalTests
{
    [Theory]
    [InlineData("turn off the ci runner, gracefully, no hard stop", "~ shutdown_vm ci-runner", "“no hard stop”")]
    [InlineData(
        "power on minecraft for a sec, need to copy a map",
        "~ start_container minecraft",
        "“for a sec, need to copy a map”"
    )]
    [InlineData("drop the pre-2 snapshot of immich, HA is fine now", "~ delete_snapshot immich pre-2", "“ha is fine”")]
    [InlineData("done with k3s for now, you can turn it off", "~ shutdown_vm k3s-lab", "“done with k3s for now”")]
    [InlineData(
        "no need to snapshot, just restart paperless",
        "~ restart_container paperless",
        "“no need to snapshot”"
    )]
    [InlineData("no need to restart, just reboot paperless", "~ restart_container paperless", "“no need to restart”")]
    [InlineData("restart the damn jellyfin thing", "~ restart_container jellyfin", "“damn”")]
    [InlineData(
        "restart pihole, ads are not being blocked today",
        "~ restart_container pihole",
        "“ads are not being blocked today”"
    )]
    [InlineData(
        "can I give grafana 6 GB? >> make it 4, ram is expensive",
        "~ update_guest grafana 4096",
        "“ram is expensive”"
    )]
    [InlineData("clone the debian template as test-box", "~ clone_guest debian-13-cloud test-box", null)]
    [InlineData(
        "write \"do not delete, has the blog\" in the notes of gitea",
        "~ update_guest gitea do not delete, has the blog",
        null
    )]
    [InlineData(
        "gracefully shut down k3s-lab, not using it this week",
        "~ shutdown_vm k3s-lab",
        "“not using it this week”"
    )]
    public async Task A_request_with_remarks_is_proposed_and_names_them(string message, string call, string? ignored)
    {
        var intent = await MatchLab.ResolveAsync(message);

        Assert.Equal(call, DemoLab.Describe(intent));
        Assert.Equal(ignored, intent.IgnoredWords);
    }

    [Theory]
    [InlineData("delete the logs of gitea, they are huge")]
    [InlineData("start minecraft, the kids arrive at 5")]
    [InlineData("start minecraft, on boxing day")]
    [InlineData("move the photos of immich to hermes")]
    [InlineData("reset gitea password")]
    [InlineData("start minecraft, I mean tomorrow")]
    [InlineData("give gitea 4 GB and grafana 8 GB")]
    [InlineData("give gitea -2 GB, zorblax is idle")]
    [InlineData("can I give grafana 6 GB? >> make it 4, if atlas has room")]
    [InlineData("start minecraft, zorblax, no")]
    [InlineData("start minecraft, just kidding")]
    [InlineData("start minecraft for a while")]
    [InlineData("start minecraft, zorblax, then delete gitea")]
    [InlineData("how is gitea >> done with zorblax, turn it off")]
    [InlineData("shut down k3s-lab, not using it after friday")]
    public async Task A_remark_that_may_change_the_request_prevents_the_proposal(string conversation) =>
        Assert.False(await MatchLab.ResolveAsync(conversation) is Intent.ToolCalls { Action: not null });

    [Theory]
    [InlineData("make minecraft autostart with the host", "update_guest minecraft true")]
    [InlineData("nuke old-wordpress", "destroy_vm old-wordpress")]
    [InlineData("can I give gitea 3 GB? >> make it 4 GB more >> 6 GB", "~ update_guest gitea 6144")]
    [InlineData("can I give gitea 3 GB? >> 2 GB less >> 1 GB", "~ update_guest gitea 1024")]
    [InlineData("2 more cores for immich please", "update_guest immich 6")]
    [InlineData("double the ram of gitea", "update_guest gitea 4096")]
    [InlineData("take 1 GB of memory away from gitea", "update_guest gitea 1024")]
    [InlineData("give immich 2 fewer cores", "update_guest immich 2")]
    [InlineData("change the memory of gitea from 2 GB to 4 GB", "update_guest gitea 4096")]
    [InlineData("bump the gitea disk by 2G", "resize_disk gitea rootfs 2")]
    [InlineData("give gitea and grafana 4 GB", "update_guest gitea 4096; update_guest grafana 4096")]
    [InlineData("back up gitea just in case", "backup_guest gitea")]
    [InlineData("apt upgrade on hermes", "upgrade_node hermes")]
    [InlineData("how much memory does gitea use >> ok double it", "~ update_guest gitea 4096")]
    [InlineData("how much memory does gitea use >> add 1 GB", "~ update_guest gitea 3072")]
    [InlineData("how full is the disk of gitea >> add 1 GB", "~ resize_disk gitea rootfs 1")]
    [InlineData("give immich more cores >> 6", "~ update_guest immich 6")]
    [InlineData("grow the disk of gitea >> 20 GB >> make it 30", "~ resize_disk gitea rootfs 30")]
    [InlineData("clone gitea >> forgejo", "~ clone_guest gitea forgejo")]
    [InlineData("can I give grafana 6 GB? >> actually 4 is enough", "~ update_guest grafana 4096")]
    [InlineData("snapshot gitea as pre-2, no ram", "create_snapshot gitea pre-2")]
    [InlineData("I'd like paperless to have 4 GB of memory", "update_guest paperless 4096")]
    [InlineData("take postgres down to 10gb", "update_guest postgres 10240")]
    [InlineData("change the name of gitea to forgejo", "update_guest gitea forgejo")]
    [InlineData("save a restore point of gitea called pre-2", "create_snapshot gitea pre-2")]
    [InlineData("clone gitea >> name it test-2 and dont start it", "~ clone_guest gitea test-2")]
    [InlineData("add a note to gitea saying ask Tom first", "~ update_guest gitea ask Tom first")]
    [InlineData("cut ci-runner down to 4 cores", "update_guest ci-runner 4")]
    [InlineData("how is grafana >> give it more memory >> make it 6 GB", "~ update_guest grafana 6144")]
    [InlineData("can I give grafana 6 GB? >> hmm 8 is better", "~ update_guest grafana 8192")]
    [InlineData("can I move redis to pico? >> sorry, hermes i mean", "~ migrate_guest redis hermes")]
    [InlineData("can I back up gitea to pbs? >> to the nas, not pbs", "~ backup_guest gitea nas")]
    [InlineData("can I snapshot gitea? >> call it pre-32", "~ create_snapshot gitea pre-32")]
    [InlineData("can I snapshot gitea? >> nah forget it", "?")]
    public async Task A_request_or_reply_has_the_values_that_were_given(string conversation, string call) =>
        Assert.Equal(call, DemoLab.Describe(await MatchLab.ResolveAsync(conversation)));

    [Theory]
    [InlineData("kick off the nightly job early", "early")]
    [InlineData("duplicate nextcloud somewhere safe", "safe")]
    [InlineData("set minecraft to come up together with the host", "cpu_type")]
    public async Task A_stray_word_is_no_argument(string message, string word)
    {
        var offer = (await MatchLab.ResolveAsync(message) as Intent.Suggestion)?.Offer;

        Assert.DoesNotContain(word, offer?.Args.GetRawText() ?? "", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("restore paperless from yesterday", "b", null)]
    [InlineData("restore paperless from its backup", "a", null)]
    [InlineData("restore paperless from 3 days ago", "c", "I found no backup from that time.")]
    [InlineData("restore yesterdays paperless backup to a new id, leave the original alone", "b", null)]
    public async Task A_restore_offers_the_backup_of_the_named_day(string message, string volume, string? note)
    {
        var items = new[] { (Volume: "a", Days: 0), (Volume: "b", Days: 1), (Volume: "c", Days: 9) }.Select(
            backup => new
            {
                at = Lab.Now.AddDays(-backup.Days),
                volume = backup.Volume,
                restorable = true,
            }
        );

        var answer = Assert.IsType<Intent.Suggestion>(await AnswerAsync(message, new { items }));

        Assert.Equal("restore_backup", answer.Offer?.Tool);
        Assert.Equal(volume, answer.Offer!.Args.GetProperty("volume").GetString());
        Assert.StartsWith(note ?? "I selected", answer.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("grow gitea's disk to 80", "~ resize_disk gitea rootfs 20")]
    [InlineData("resize the disk of gitea to 120", "~ resize_disk gitea rootfs 60")]
    [InlineData("resize the disk of gitea to 1 TB", "~ resize_disk gitea rootfs 964")]
    [InlineData("resize the disk of gitea to 40 GB", "?")]
    public async Task A_new_disk_size_is_proposed_as_the_difference(string message, string call)
    {
        var answer = await AnswerAsync(message, new { settings = new { rootfs = "tank:subvol-123-disk-0,size=60G" } });

        Assert.Equal(call, DemoLab.Describe(answer));
    }

    [Theory]
    [InlineData("roll immich back to the last snapshot", "~ rollback_snapshot immich new")]
    [InlineData("roll back immich, the update broke it", "~ rollback_snapshot immich new")]
    [InlineData("delete the oldest snapshot of immich", "~ delete_snapshot immich old")]
    public async Task A_snapshot_that_is_selected_by_its_age_is_proposed(string message, string call)
    {
        object[] items = [new { name = "new", at = Lab.Now }, new { name = "old", at = Lab.Now.AddDays(-9) }];

        Assert.Equal(call, DemoLab.Describe(await AnswerAsync(message, new { items })));
    }

    [Theory]
    [InlineData("can I reboot gitea? >> do it tomorrow at 3", "tomorrow at 3")]
    [InlineData("reboot gitea tomorrow at 3am, nobody is up then", "tomorrow at 3am")]
    [InlineData("reboot gitea tomorrow at 3am, nobody is up then >> make it 4", "tomorrow at 4am")]
    [InlineData("can I reboot gitea? >> yes but tomorrow at 3 >> on friday instead", "on friday at 3")]
    public async Task A_time_in_a_reply_or_next_to_a_remark_is_proposed_as_a_schedule(string conversation, string time)
    {
        var proposal = Assert.IsType<Intent.ToolCalls>(await MatchLab.ResolveAsync(conversation));

        Assert.Equal($"~ create_schedule restart_container {{guest:gitea}} {time}", DemoLab.Describe(proposal));
    }

    [Theory]
    [InlineData(
        "delete snapshots older than a month on gitea",
        "delete_old_snapshots",
        """{"older_than_days":30,"selector":{"names":["gitea"]}}"""
    )]
    [InlineData(
        "new vm on atlas called replica, 8G >> make it 6 GB",
        "create_vm",
        """{"node":"atlas","name":"replica","memory_mib":6144,"os_type":"auto"}"""
    )]
    [InlineData("delete snapshots older than 30 days", "delete_old_snapshots", """{"older_than_days":30}""")]
    [InlineData(
        "install htop on atlas, I want to watch the fans",
        "install_package",
        """{"node":"atlas","packages":["htop"]}"""
    )]
    [InlineData(
        "create a container called wiki on pico >> put it on hermes instead",
        "create_container",
        """{"node":"hermes","name":"wiki"}"""
    )]
    [InlineData(
        "new lxc for uptime-kuma on hermes, 1 core 512mb 8gb disk",
        "create_container",
        """{"node":"hermes","name":"uptime-kuma","cores":1,"memory_mib":512,"disk_gib":8}"""
    )]
    public async Task An_offer_has_the_values_that_were_given(string conversation, string tool, string arguments)
    {
        var offer = Assert.IsType<Intent.Suggestion>(await MatchLab.ResolveAsync(conversation)).Offer;

        Assert.Equal((tool, arguments), (offer?.Tool, offer?.Args.GetRawText()));
    }

    [Theory]
    [InlineData("change the root password on atlas", "I found no action")]
    [InlineData("exclude gitea from the nightly backup", "Backups → Jobs")]
    [InlineData("turn the ad blocker off and on again", "name or ID")]
    [InlineData("restart the ad blocker", "name or ID")]
    [InlineData("add a new user called bob", "I found no action")]
    [InlineData("shrink the disk of gitea by 2 GB", "cannot shrink")]
    [InlineData("get rid of old-wordpress, havent used it in a year", "[Delete old-wordpress (140)…]")]
    public async Task A_request_that_the_chat_cannot_run_gets_the_reason(string message, string reason)
    {
        var text = await MatchLab.ResolveAsync(message) switch
        {
            Intent.Unrecognized miss => miss.Reply,
            Intent.DirectReply reply => reply.Text,
            var other => (other as Intent.Suggestion)?.Text,
        };

        Assert.Contains(reason, text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_missing_lexicon_section_is_an_error() =>
        Assert.Throws<KeyNotFoundException>(() => Lexicon.Default.Find("guard.nothing", []));

    private static async Task<Intent> AnswerAsync(string message, object result)
    {
        var lookup = Assert.IsType<Intent.ToolCalls>(await MatchLab.ResolveAsync(message));
        return lookup.Then!([ReadAnswer.Create(lookup.Requests[0].Tool, result)]);
    }
}
