using Jarvis.Assistant.Chat;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class CapabilityMatcherTests
{
    [Theory]
    [InlineData("give me the weekly report", "get_weekly_report")]
    [InlineData("show the recommendations", "get_recommendations")]
    [InlineData("what do you recommend?", "get_recommendations")]
    [InlineData("is there an update for Jarvis?", "get_jarvis_update")]
    [InlineData("show me /etc/Hosts on atlas", "read_file /etc/Hosts atlas")]
    [InlineData("show /etc/gitea/app.ini in gitea", "read_file /etc/gitea/app.ini gitea")]
    [InlineData("what changed on gitea in the last 3 days?", "get_change_timeline gitea 72")]
    [InlineData("what changed on gitea in the last 3 days? >> and paperless?", "get_change_timeline paperless 72")]
    [InlineData("which devices are on the network of atlas? >> and hermes?", "scan_network_devices hermes")]
    [InlineData("are my backups ok?", "get_backups")]
    [InlineData("how is k3s", "get_guest_status k3s-lab")]
    [InlineData("read a file on atlas >> /etc/hosts", "read_file /etc/hosts atlas")]
    public async Task A_read_runs_with_the_values_of_the_message(string conversation, string expected)
    {
        var read = Assert.IsType<Intent.ToolCalls>(await MatchLab.ResolveAsync(conversation));

        Assert.Equal(expected, DemoLab.Describe(read));
        Assert.Contains("I looked up", read.Footer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_value_of_a_read_is_asked_for() =>
        Assert.EndsWith(
            "Which path?",
            Assert.IsType<Intent.DirectReply>(await MatchLab.ResolveAsync("read a file on atlas")).Text,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("install htop on atlas", "install_package", """{"node":"atlas","packages":["htop"]}""")]
    [InlineData(
        "create a backup job to pbs, sundays at 03:00",
        "create_backup_job",
        """{"storage":"pbs","schedule":"sundays at 03:00"}"""
    )]
    [InlineData(
        "put jellyfin on VLAN 20",
        "set_network_interface",
        """{"guest":"jellyfin","device":"net0","vlan":20}"""
    )]
    [InlineData(
        "disable the firewall of jellyfin",
        "set_network_interface",
        """{"guest":"jellyfin","device":"net0","firewall":false}"""
    )]
    [InlineData("safely update immich with no reboot", "safe_update_guest", """{"guest":"immich","reboot":false}""")]
    [InlineData("safely update immich without a reboot", "safe_update_guest", """{"guest":"immich","reboot":false}""")]
    [InlineData(
        "safely update immich with no rollback",
        "safe_update_guest",
        """{"guest":"immich","rollback":false}"""
    )]
    [InlineData("rolling update and skip the reboot", "rolling_update", """{"reboot":false}""")]
    [InlineData("attach a second 50 GB disk to nextcloud", "add_disk", """{"guest":"nextcloud","size_gib":50}""")]
    [InlineData(
        "create a container called Wiki on hermes with 2 cores and 1 GB of RAM",
        "create_container",
        """{"node":"hermes","name":"Wiki","cores":2,"memory_mib":1024}"""
    )]
    public async Task A_change_is_offered_with_its_arguments_and_yes_does_not_run_it(
        string text,
        string tool,
        string arguments
    )
    {
        var offer = Assert.IsType<Intent.Suggestion>(await MatchLab.ResolveAsync(text)).Offer!;

        Assert.Equal((tool, arguments), (offer.Tool, offer.Args.GetRawText()));
        Assert.IsType<Intent.DirectReply>(await MatchLab.ResolveAsync($"{text} >> yes"));
    }

    [Theory]
    [InlineData("remove jellyfin from the backup job", "guests")]
    [InlineData("exclude jellyfin from the nightly backup", "guests")]
    [InlineData("shut down everything but pihole", "pihole|101")]
    [InlineData("back up everything but nas", "nas|105")]
    [InlineData("stop backing up jellyfin", "jellyfin")]
    [InlineData("take jellyfin off VLAN 20", "vlan")]
    [InlineData("remove jellyfin and gitea from the backup job", "guests")]
    [InlineData("delete everything", "forget")]
    [InlineData("end maintenance on hermes", "maintain_node")]
    [InlineData("resize the disk of gitea to 100 GB", "add_gib")]
    [InlineData("shrink the disk of gitea by 2 GB", "add_gib")]
    [InlineData("turn off the quiet hours", "silence_alert")]
    [InlineData("skip jellyfin in the nightly backup", "guests")]
    [InlineData("omit jellyfin from the nightly backup", "guests")]
    [InlineData("take 2 GB of memory away from gitea", "memory_mib")]
    [InlineData("take one core away from gitea", "cores")]
    [InlineData("give gitea 2 GB less memory", "memory_mib")]
    [InlineData("subtract 1 GB of RAM from gitea", "memory_mib")]
    [InlineData("clear the VLAN 20 of jellyfin", "vlan")]
    [InlineData("install the updates on atlas but skip security updates", "security_only")]
    public async Task The_opposite_of_a_request_is_not_offered(string text, string opposite)
    {
        var intent = await MatchLab.ResolveAsync(text);
        if (intent is Intent.ToolCalls { Then: { } then })
        {
            intent = then([]);
        }

        var suggestion = intent as Intent.Suggestion;
        var offers = (suggestion?.Choices ?? []).Select(choice => choice.Proposal).Append(suggestion?.Offer);
        Assert.DoesNotMatch(opposite, string.Join(' ', offers.Select(offer => $"{offer?.Tool} {offer?.Args}")));
    }

    [Theory]
    [InlineData("install htop on pve1 in office", """{"node":"pve1","packages":["htop"],"cluster":"office"}""")]
    [InlineData("put db on VLAN 20 in office", """{"guest":"db","device":"net0","vlan":20,"cluster":"office"}""")]
    public async Task The_name_of_a_cluster_only_selects_the_cluster_of_a_change(string text, string arguments)
    {
        var lab = Lab.Clusters[0];
        var office = lab with { Key = "office", Header = lab.Header with { Name = "Office" } };

        var intent = await MatchLab.ResolveAsync(new Utterance(text, [lab, office]), DialogueContext.Empty);

        Assert.Equal(arguments, Assert.IsType<Intent.Suggestion>(intent).Offer?.Args.GetRawText());
    }

    [Fact]
    public async Task A_past_time_is_read_in_the_time_zone_of_the_user()
    {
        var message = new Utterance("what was running yesterday at 3pm", DemoLab.Clusters) { TimeZone = "Asia/Tokyo" };

        var read = Assert.IsType<Intent.ToolCalls>(await MatchLab.ResolveAsync(message, DialogueContext.Empty));

        Assert.EndsWith("T06:00:00Z", $"{read.Requests[0].Arguments["time"]}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_complaint_of_a_user_with_a_narrow_scope_says_that_no_diagnosis_ran()
    {
        var caller = MatchLab.Admin with
        {
            Role = Role.Viewer,
            Access = new AccessScope { Pools = ["media"] },
        };

        var read = Assert.IsType<Intent.ToolCalls>(await MatchLab.ResolveAsync("jellyfin is slow", caller));

        Assert.Equal("get_problems; get_guest_status jellyfin", DemoLab.Describe(read));
        Assert.StartsWith("I cannot look for the cause", read.Preamble, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_viewer_is_not_offered_a_change()
    {
        var reply = await MatchLab.ResolveAsync("install htop on atlas", MatchLab.Admin with { Role = Role.Viewer });

        Assert.Contains("no access", Assert.IsType<Intent.DirectReply>(reply).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("where do I configure smtp?", "](/")]
    [InlineData("how do I set up two-factor authentication?", "](/manual/")]
    public async Task A_page_or_the_manual_is_linked(string text, string link) =>
        Assert.Contains(
            link,
            Assert.IsType<Intent.Suggestion>(await MatchLab.ResolveAsync(text)).Text,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("what's the weather in Berlin?")]
    [InlineData("write me a poem about autumn")]
    [InlineData("I really need to stop buying mini PCs on ebay")]
    [InlineData("do you ever get bored")]
    [InlineData("tell me another tale")]
    [InlineData("is sonarr running")]
    public async Task An_off_topic_message_gets_no_answer(string text) =>
        Assert.IsType<Intent.Unrecognized>(await MatchLab.ResolveAsync(text));
}
