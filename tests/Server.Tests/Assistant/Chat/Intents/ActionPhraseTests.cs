using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class ActionPhraseTests
{
    [Theory]
    [InlineData("2027-01-02T21:50:00Z", "set a reminder for 2027-01-02 21:50\u00a0UTC")]
    [InlineData("2027-01-02T21:50:00+01:00", "set a reminder for 2027-01-02 20:50\u00a0UTC")]
    [InlineData("2027-01-02T21:50:00-05:30", "set a reminder for 2027-01-03 03:20\u00a0UTC")]
    [InlineData("2027-01-02T21:50:00", "set a reminder")]
    [InlineData("tomorrow in the evening", "set a reminder")]
    public void The_time_of_a_reminder_is_converted_to_UTC_or_left_out(string at, string expected) =>
        Assert.Equal(expected, ActionPhrase.Create(new("set_reminder", new() { ["at"] = at })));
}
