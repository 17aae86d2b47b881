using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class StandingRequestParserTests
{
    /// <summary>A Wednesday.</summary>
    private static readonly DateTimeOffset Now = new(2026, 11, 25, 15, 30, 0, TimeSpan.Zero);
    private static readonly TimeZoneInfo Berlin = TimeZones.Parse("Europe/Berlin");
    private static readonly ClusterView[] Labs =
    [
        DemoLab.Clusters[0] with
        {
            Storages =
            [
                CreateStorage("atlas", "local"),
                CreateStorage("atlas", "tank"),
                CreateStorage("hermes", "local"),
                CreateStorage("hermes", "nas"),
            ],
        },
    ];

    [Theory]
    [InlineData("Tell me if postgres goes over 90 % before Monday", "postgres any_usage_above 90 before Monday")]
    [InlineData("warn me if the CPU of gitea exceeds 75 percent today", "gitea cpu_above 75 today")]
    [InlineData("alert me if tank goes over 90%", "tank any_usage_above 90")]
    [InlineData("let me know when the RAM on atlas is above 80%.", "atlas memory_above 80")]
    [InlineData("keep an eye on postgres's memory until tomorrow", "postgres memory_above until tomorrow")]
    [InlineData("keep an eye on postgres's memory for the next day", "postgres memory_above for the next day")]
    [InlineData("could you keep an eye on gitea for 2 hours?", "gitea down_or_any_usage_above for 2 hours")]
    [InlineData("let me know when the resilver is done", "resilver_finished")]
    [InlineData("tell me when the scrub on atlas has finished", "atlas scrub_finished")]
    [InlineData("let me know when the scrub of tank is done", "atlas scrub_finished")]
    [InlineData("tell me if tank gets full", "tank disk_above 95")]
    [InlineData("tell me if tank gets over 80% full", "tank any_usage_above 80")]
    [InlineData("tell me when the backup is done", "backup_finished")]
    [InlineData("ping me once the migration of gitea finishes", "gitea migration_finished")]
    [InlineData("tell me if the backup fails tonight", "backup_finished until tomorrow morning")]
    [InlineData("notify me when atlas cpu is over 80", "atlas cpu_above 80")]
    [InlineData("when postgres goes over 90% let me know", "postgres any_usage_above 90")]
    [InlineData("tell me when hermes is back up", "hermes up")]
    [InlineData("please tell me if jellyfin goes down", "jellyfin down")]
    [InlineData("let me know when it's back", "gitea up")]
    [InlineData("every Sunday, tell me what needs attention", "tell me what needs attention every Sunday")]
    [InlineData("tell me every day at 8 how full tank is", "tell me how full tank is every day at 8")]
    [InlineData("in 2 hours, let me know how postgres is doing", "tell me how postgres is doing in 2 hours")]
    [InlineData("tell me what needs attention every Sunday", "~ tell me what needs attention every Sunday")]
    public void A_request_has_its_arguments(string text, string expected)
    {
        var previous = new Utterance("gitea", Labs).NamedResources[0];

        var calls = Assert.IsType<Intent.ToolCalls>(StandingRequestParser.Parse(new(text, Labs), previous));

        var values = Assert.Single(calls.Requests).Arguments.Select(argument => argument.Value);
        Assert.Equal(expected, $"{(calls.IsExact ? "" : "~ ")}{string.Join(' ', values)}");
    }

    [Fact]
    public void A_storage_is_meant_if_a_VM_with_its_name_should_get_full()
    {
        var intent = StandingRequestParser.Parse(new("tell me if nas gets full", Labs), previous: null);

        var request = Assert.Single(Assert.IsType<Intent.ToolCalls>(intent).Requests);
        Assert.Equal("""{"storage":"nas","condition":"disk_above","percent":95}""", request.Arguments.ToJsonString());
    }

    [Theory]
    [InlineData("tell me if postgres is down")]
    [InlineData("tell me if postgres is over 90%")]
    [InlineData("tell me if the backup is done")]
    [InlineData("tell me when postgres was restarted")]
    [InlineData("tell me when the next backup is")]
    [InlineData("tell me if postgres goes down and restart it")]
    [InlineData("tell me if postgres or gitea goes down")]
    [InlineData("tell me if postgres goes under 10%")]
    [InlineData("don't tell me if postgres goes down")]
    [InlineData("tell me when it is back")]
    [InlineData("restart postgres and let me know when it's back")]
    [InlineData("watch the front door")]
    [InlineData("tell me what happened on Sunday")]
    [InlineData("tell me what ran at 3am")]
    [InlineData("tell me which backups run every night")]
    [InlineData("on Sunday, tell me what happened")]
    [InlineData("every Sunday, restart postgres")]
    public void Another_message_sets_nothing(string text) =>
        Assert.Null(StandingRequestParser.Parse(new(text, Labs), previous: null));

    [Theory]
    [InlineData("alert me if local goes over 90%", "Name the node too")]
    [InlineData("stop watching postgres", "(/automation/requests)")]
    public void A_request_that_cannot_run_says_what_to_do(string text, string expected)
    {
        var reply = Assert.IsType<Intent.DirectReply>(StandingRequestParser.Parse(new(text, Labs), null));

        Assert.Contains(expected, reply.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("before Monday", "Mon 2026-11-30 00:00")]
    [InlineData("until Monday", "Mon 2026-11-30 23:59")]
    [InlineData("tomorrow", "Thu 2026-11-26 23:59")]
    [InlineData("until tomorrow morning", "Thu 2026-11-26 09:00")]
    [InlineData("until tonight", "Wed 2026-11-25 23:00")]
    [InlineData("by 6pm", "Wed 2026-11-25 18:00")]
    [InlineData("for the next day", "Thu 2026-11-26 16:30")]
    [InlineData("for a week", "Wed 2026-12-02 16:30")]
    [InlineData("within 90 minutes", "Wed 2026-11-25 18:00")]
    [InlineData("2026-11-27T21:50:00+01:00", "Fri 2026-11-27 21:50")]
    public void A_deadline_is_read_in_the_time_zone_of_the_user(string text, string expected) =>
        Assert.Equal(expected, Timestamps.FormatLocal(LooseTimeReader.ReadDeadline(text, Berlin, Now), Berlin));

    [Theory]
    [InlineData("every day", "must be one time")]
    [InlineData("whenever", "must be one time")]
    [InlineData("today at 08:00", "is in the past")]
    public void An_invalid_deadline_is_refused(string text, string expected) =>
        Assert.Contains(
            expected,
            Assert.Throws<FormatException>(() => LooseTimeReader.ReadDeadline(text, Berlin, Now)).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("every Sunday", "every Sunday at 09:00")]
    [InlineData("every evening", "every day at 19:00")]
    [InlineData("every day at 7", "every day at 07:00")]
    public void A_message_without_a_time_of_day_is_not_sent_at_night(string text, string expected) =>
        Assert.Equal(expected, LooseTimeReader.ReadMessageTime(text, Berlin, Now).Describe());

    private static StorageView CreateStorage(string node, string name) =>
        new()
        {
            Id = $"{node}/{name}",
            Name = name,
            Node = node,
            Shared = false,
            Type = "dir",
            Status = StorageStatus.Available,
        };
}
