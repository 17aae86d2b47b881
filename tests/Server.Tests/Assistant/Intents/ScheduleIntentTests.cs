using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Coverage;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Tests.Assistant.Intents;

public sealed class ScheduleIntentTests
{
    [Theory]
    [InlineData("snapshot gitea every night at 2 and keep 7", "create_scheduled_snapshot", "0 2 * * *", 7)]
    [InlineData("snapshot gitea daily", "create_scheduled_snapshot", "0 2 * * *", null)]
    [InlineData("every weekday at 6:30 pm, back up nextcloud", "backup_guest", "30 18 * * 1-5", null)]
    [InlineData("back up nextcloud every sunday", "backup_guest", "0 2 * * 0", null)]
    [InlineData("restart jellyfin at 3", "restart_container", "03:00", null)]
    [InlineData("restart jellyfin tonight at 11", "restart_container", "23:00", null)]
    [InlineData("start windows-11 tomorrow at 7am", "start_vm", "tomorrow 07:00", null)]
    public void An_action_with_a_time_requests_a_schedule(string text, string tool, string schedule, int? keep)
    {
        var intent = Parse(text);

        var request = Assert.Single(Assert.IsType<Intent.ToolCalls>(intent).Requests);
        var arguments = request.Arguments;
        Assert.Equal(
            ("create_schedule", tool, schedule, "Europe/Berlin"),
            (request.Tool, $"{arguments["tool"]}", $"{arguments["schedule"]}", $"{arguments["time_zone"]}")
        );
        Assert.Equal(keep, (int?)arguments["args"]!["keep"]);
        Assert.False(DemoLab.Resolve(text) is Intent.ToolCalls { Action: not null } or Intent.Hypothetical);
        Assert.False(ModelActionGuard.AllowsAction(new(text, DemoLab.Clusters), intent));
    }

    [Theory]
    [InlineData("do we restart jellyfin every night?")]
    [InlineData("don't restart jellyfin at 3")]
    [InlineData("restart the VM that crashed at 3 am")]
    [InlineData("restart jellyfin at 25")]
    [InlineData("restart jellyfin every night and keep 7")]
    [InlineData("restart jellyfin at 3 if nobody is watching")]
    public void Other_messages_request_no_schedule(string text) => Assert.Null(Parse(text));

    private static Intent.ToolCalls? Parse(string text) =>
        ScheduleIntentParser.Parse(
            new(text, DemoLab.Clusters),
            action => IntentParser.Parse(action, DialogueContext.Empty, Lab.Now),
            Lab.Now,
            "Europe/Berlin"
        );
}
