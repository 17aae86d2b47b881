namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class UnknownGuestChatTests
{
    [Fact]
    public async Task An_unknown_guest_is_not_replaced_by_the_previous_one()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab");
        string[] messages =
        [
            "update 99999",
            "can you update 99999?",
            "start 99999",
            "and start 99999",
            "shut down 99999",
            "restart 99999 now",
            "snapshot 99999",
            "back up 99999",
            "delete 99999",
            "patch 99999",
            "resize 99999",
            "rename 99999",
            "clone 99999",
            "migrate 99999 to pve1",
            "status of 99999",
            "is 99999 running?",
            "99999 snapshots",
            "and 99999?",
        ];

        foreach (var message in messages)
        {
            await AssertReplyAsync(message, "I found no guest with ID 99999.");
        }

        await AssertReplyAsync("update 99", "I found no guest with ID 99.");
        foreach (var verb in (string[])["update", "upgrade", "patch", "start"])
        {
            await AssertReplyAsync($"{verb} foobar", "I found no guest");
        }

        await AssertReplyAsync("update 99999 >> restart it", "Which guest should I restart?");

        async Task AssertReplyAsync(string message, string start)
        {
            var answer = await rig.ChatAsync($"how is db >> {message}");

            Assert.True(answer.Text.StartsWith(start, StringComparison.Ordinal), $"{message}: {answer.Text}");
            Assert.Empty(answer.Tools);
            Assert.Empty(answer.Proposals);
        }
    }

    [Fact]
    public async Task An_unknown_name_is_not_replaced_by_the_previous_guest()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab");

        foreach (var verb in (string[])["clone", "resize", "back up"])
        {
            var answer = await rig.ChatAsync($"how is db >> {verb} foobar");

            Assert.DoesNotContain("db", answer.Text, StringComparison.Ordinal);
            Assert.All(answer.Proposals, offer =>
                Assert.False(offer.GetProperty("args").TryGetProperty("guest", out _))
            );
        }
    }

    [Fact]
    public async Task A_number_that_is_a_value_still_applies_to_the_previous_guest()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab");

        var offer = Assert.Single((await rig.ChatAsync("how is db >> set vlan 200")).Proposals);

        Assert.Equal("""{"guest":"db","device":"net0","vlan":200}""", offer.GetProperty("args").GetRawText());
    }
}
